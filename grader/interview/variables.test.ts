import { expect, it } from 'vitest';
import { Program } from './program.ts';
import { findOwnState } from './variables.ts';

it("counts neither a method nor a field from the stub as the student's own state", () => {
  const source = `class Pool {
    size = 0;
    #servers = [];
    #find() { return this.#servers[0]; }
    add(server) { this.#servers.push(server); this.#find().weight = 1; this.size++; }
  }`;
  const stub = new Program('class Pool { size = 0; }');
  expect([...findOwnState(new Program(source, stub))]).toEqual(['#servers']);
});
