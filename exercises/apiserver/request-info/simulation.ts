import { msg, type Simulation } from '#simulation';
import { type RequestPart, RequestWorld } from './simulation/request-world.ts';

/** Shows how a kubectl command becomes a URL path, and then a verb and a resource. */
export const simulation: Simulation<RequestPart> = {
  title: msg('From a word to a row'),
  about: msg(
    'You run commands in the shop namespace, and each step moves a command along. First, kubectl builds the path. Then the apiserver works out what it means. If a command sends several requests, you see the last one. Which verb and resource will the apiserver find?',
  ),
  begin: (part, seed) => new RequestWorld(part, seed),
};
