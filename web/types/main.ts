/// <reference lib="dom" />
// The Web Worker that runs the TypeScript language service. It sends exactly one reply per request,
// in order.
import { declarationsName, type FileContents } from './type-files.ts';
import { TypeService } from './type-service.ts';

export type TypeServiceMethod = Exclude<keyof TypeService, 'open'>;

export interface TypeRequest {
  readonly path: string;
  readonly workspace: FileContents;
  readonly method: TypeServiceMethod;
  readonly args: readonly unknown[];
}

const loading = fetch(declarationsName).then(
  async (response) => new TypeService(await response.json()),
);
// Report a load failure as an error, because the page isn't notified of a worker's unhandled
// rejections.
loading.then(() => postMessage('ready'), reportError);

self.onmessage = async ({ data: { path, workspace, method, args } }: MessageEvent<TypeRequest>) => {
  const service = await loading;
  try {
    service.open(path, workspace);
    postMessage(Reflect.apply(service[method], service, args));
  } catch (error) {
    // Half-written code can crash the compiler. The next request may still succeed.
    console.warn(error);
    postMessage(undefined);
  }
};
