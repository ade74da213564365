// Entry point of the sandbox process, in which learner code runs. Built as dist/box.cjs.
import { compileFunction } from 'node:vm';
import { closeScriptDescriptor } from './close-script-descriptor.ts';
import { FrameStream } from './frame.ts';
import type { CompiledFunction } from './realm/realm-host.ts';
import { serveFiles } from './serve-files.ts';

const channel = { read: 3, write: 5 };

closeScriptDescriptor();
serveFiles(
  new FrameStream(channel),
  (realm, code, file, names) =>
    compileFunction(code, [...names], {
      filename: file,
      parsingContext: realm,
    }) as CompiledFunction,
);
