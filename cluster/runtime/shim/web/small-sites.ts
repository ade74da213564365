import { text } from 'node:stream/consumers';
import { burnCpu } from './course-site.ts';
import { fetchText } from './outgoing-requests.ts';
import { getImageTag, type Site } from './site.ts';

/** The CPU time per request of `hpa-example`, about the same as in the real image. */
const hpaExampleCpuMs = 20;

/** For autoscaling tutorials. */
export const hpaExampleSite: Site = () => {
  burnCpu(hpaExampleCpuMs);
  return { body: 'OK!' };
};

/** For tutorials about Services: `hello-app:2.0`. */
export const helloSite: Site = (_, { name, image }) => ({
  body: `Hello, world!\nVersion: ${getImageTag(image) || '1.0'}.0\nHostname: ${name}\n`,
});

/** Responds with just the Pod's name. */
export const hostnameSite: Site = (_, { name }) => ({ body: name });

/** For the frontend and backend tutorial: proxies to the Service `hello`. */
export const frontendSite: Site = async () => {
  try {
    return { type: 'application/json', body: await fetchText('http://hello') };
  } catch {
    return { status: 502, body: 'The Service "hello" is not responding.\n' };
  }
};

/** For the first tutorial of the Kubernetes documentation: `kubernetes-bootcamp:v2`. */
export const bootcampSite: Site = (_, { name, image }) => ({
  body: `Hello Kubernetes bootcamp! | Running on: ${name} | v=${getImageTag(image).replace(/^v/, '') || '1'}\n`,
});

/** Echoes the request. */
export const echoSite: Site = async (request, { name }) => {
  const { method, url, httpVersion, headers, socket } = request;
  const headerLines = Object.entries(headers).map(([key, value]) => `\t${key}=${value}`);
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
      ...headerLines,
      '',
      'Request Body:',
      body || '\t-no body in request-',
      '',
    ].join('\n'),
  };
};
