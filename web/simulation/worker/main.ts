/// <reference lib="dom" />
// Runs a lesson's simulation off the main thread. It responds to every command, in order.
import { createReferenceRunner } from './reference-runner.ts';

const runner = createReferenceRunner();
addEventListener('message', ({ data }) => postMessage(runner.execute(data)));
