import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../test/support/create-temp-dir.ts';

const root = join(import.meta.dirname, '..');
let folder: string;

beforeEach(() => {
  folder = createTempDir('course-protos-');
});

function compare(...fields: string[]): string[] {
  const file = ['package k8s.io.api.core.v1;', 'message KeyToPath {', ...fields, '}'];
  mkdirSync(join(folder, 'core'));
  writeFileSync(join(folder, 'core', 'generated.proto'), `${file.join('\n')}\n`);
  const args = ['scripts/compare-types.mjs', folder];
  const { stdout } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  return stdout.split('\n').filter((line) => line.startsWith('v1.KeyToPath'));
}

const key = '  optional string key = 1;';
const path = '  optional string path = 2;';
const mode = '  optional int32 mode = 3;';

it('reports nothing for a type that matches the .proto file', () => {
  expect(compare(key, path, mode)).toEqual([]);
});

it('reports the type and field of each difference', () => {
  const differences = compare(key, '  repeated string path = 2;', mode, '  optional bool x = 4;');
  expect(differences).toEqual([
    expect.stringMatching(/^v1.KeyToPath 2: here path one string .*, there path list string /),
    expect.stringMatching(/^v1.KeyToPath 4: here nothing, there x one bool /),
  ]);
});
