import { apiResources, notFound } from 'course/kit';
import type { PodConnection } from '../../../kubernetes/http/pod-connection.ts';
import type { WebRequest } from '../../../kubernetes/http/web-request.ts';
import type { HttpReply } from '../send-reply.ts';

const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', namespace: 'default', uid: 'u1', resourceVersion: '1' },
  spec: { nodeName: 'node-1', containers: [{ name: 'main', image: 'web' }] },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
};

const resources = {
  kind: 'APIResourceList',
  groupVersion: 'v1',
  resources: [
    {
      name: 'pods',
      singularName: 'pod',
      kind: 'Pod',
      namespaced: true,
      verbs: ['get', 'list', 'watch'],
    },
  ],
};

const objectsByPath: Readonly<Record<string, unknown>> = {
  '/version': { major: '1', minor: '32', gitVersion: 'v1.32.0' },
  '/api': { kind: 'APIVersions', versions: ['v1'] },
  '/apis': { kind: 'APIGroupList', groups: [] },
  '/api/v1': resources,
  '/api/v1/namespaces/default/pods/web': pod,
  '/api/v1/namespaces/default/pods': {
    apiVersion: 'v1',
    kind: 'PodList',
    metadata: { resourceVersion: '1' },
    items: [pod],
  },
};

/** A minimal apiserver, just enough for kubectl to watch one Pod and connect to its container. */
export async function handleKubectlRequest({ url }: WebRequest): Promise<HttpReply> {
  const { pathname, searchParams } = new URL(url, 'https://localhost');
  if (searchParams.get('watch')) return { ...json(200), body: '', pieces: watchEvents() };
  const subresource = /\/pods\/web\/(log|exec|attach|portforward)$/.exec(pathname)?.[1];
  if (subresource)
    return { ...json(200), body: '', connect: toPodConnection(subresource, searchParams) };
  const object = objectsByPath[pathname];
  if (object) return { ...json(200), body: JSON.stringify(object) };
  const { code, status } = notFound(apiResources.pods, pathname.split('/').at(-1) ?? '');
  return { ...json(code), body: JSON.stringify(status) };
}

const json = (status: number) => ({ status, headers: { 'content-type': 'application/json' } });

async function* watchEvents(): AsyncGenerator<string> {
  for (const name of ['web-2', 'web-3'])
    yield `${JSON.stringify({
      type: 'ADDED',
      object: { ...pod, metadata: { ...pod.metadata, name, resourceVersion: '2' } },
    })}\n`;
}

function toPodConnection(subresource: string, query: URLSearchParams): PodConnection {
  const at = { node: 'node-1', namespace: 'default', pod: 'web', uid: 'u1', container: 'main' };
  const wants = (name: string) => query.get(name) === 'true';
  if (subresource === 'portforward') return { to: 'ports', at };
  if (subresource === 'log')
    return { to: 'log', at, follow: wants('follow'), previous: false, timestamps: false };
  return {
    to: subresource as 'exec' | 'attach',
    at,
    command: query.getAll('command'),
    stdin: wants('stdin'),
    stdout: wants('stdout'),
    stderr: wants('stderr'),
    tty: wants('tty'),
  };
}
