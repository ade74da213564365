import { text } from 'node:stream/consumers';
import { readPage } from './call-others.ts';
import { work } from './course-site.ts';
import { type Site, tagOf } from './site.ts';

/** What an answer of the image `hpa-example` costs: about as much as that of the real one. */
const exampleMs = 20;

/** For tutorials about autoscaling. */
export const workingSite: Site = () => {
  work(exampleMs);
  return { body: 'OK!' };
};

/** For tutorials about Services: `hello-app:2.0`. */
export const helloSite: Site = (_, { name, image }) => ({
  body: `Hello, world!\nVersion: ${tagOf(image) || '1.0'}.0\nHostname: ${name}\n`,
});

/** Tells only the name of its Pod. */
export const hostnameSite: Site = (_, { name }) => ({ body: name });

/** For the tutorial about a front and a back: hands on what the Service `hello` says. */
export const frontSite: Site = async () => {
  try {
    return { type: 'application/json', body: await readPage('http://hello') };
  } catch {
    return { status: 502, body: 'The Service "hello" is not responding.\n' };
  }
};

/** For the first tutorial of the Kubernetes documentation: `kubernetes-bootcamp:v2`. */
export const bootcampSite: Site = (_, { name, image }) => ({
  body: `Hello Kubernetes bootcamp! | Running on: ${name} | v=${tagOf(image).replace(/^v/, '') || '1'}\n`,
});

/** Tells what was asked. */
export const echoSite: Site = async (request, { name }) => {
  const { method, url, httpVersion, headers, socket } = request;
  const told = Object.entries(headers).map(([key, value]) => `\t${key}=${value}`);
  const body = await text(request);
  return {
    body: [
      '',
      '',
      `Hostname: ${name}`,
      '',
      'Request Information:',
      `\tclient_address=${socket.remoteAddress ?? ''}`,
      `\tmethod=${method}`,
      `\treal path=${url}`,
      `\trequest_version=${httpVersion}`,
      '',
      'Request Headers:',
      ...told,
      '',
      'Request Body:',
      body || '\t-no body in request-',
      '',
    ].join('\n'),
  };
};
