import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as values from 'course/kit';
import { expect, it } from 'vitest';
import { publicFiles, readCatalog } from '../../exercises/catalog.ts';
import { courseRoot, kitTypes } from '../../grader/index.ts';
import { lineWidth } from '../../text/line.ts';
import { listKitImports, searchKit } from './kit-type.ts';
import { readKitTypes } from './read-kit-types.ts';
import { declarationLines } from './type-lines.ts';

const kit = readKitTypes(kitTypes);

it('knows each value of the kit, and each name that a stub imports', () => {
  const imported = readCatalog(courseRoot).flatMap(({ dir }) =>
    listKitImports(readFileSync(join(dir, publicFiles.stub), 'utf8')),
  );
  expect(imported).toContain('TxnRequest');
  expect([...Object.keys(values), ...imported].filter((name) => !kit.has(name))).toEqual([]);
});

it('gives each declaration whole, and it fits a narrow screen', () => {
  for (const type of kit.values()) {
    const code = type.declaration.replace(/\/\*[\s\S]*?\*\//g, '');
    expect(code.split('{').length, type.name).toBe(code.split('}').length);
    expect(Math.max(...declarationLines(type, 56).map(lineWidth)), type.name).toBeLessThan(57);
  }
});

it('follows a name to the type that is meant in its own file', () => {
  expect(kit.get('TxnRequest')?.uses).toEqual(['Compare', 'RequestOp']);
  expect(kit.get('ErrorEvent')?.uses).toEqual(['ApiStatus']);
  expect(kit.get('EndpointPort')?.declaration).toContain('EndpointSlice');
  expect(kit.get('RegistryWatch')?.uses).not.toContain('Event');
  expect(kit.get('RegistryWatch')?.declaration).toContain('type Event = WatchEvent');
});

it('finds names by a part, and types by a field', () => {
  expect(searchKit(kit, 'txnreq')).toEqual(['TxnRequest', 'checkTxnRequest']);
  expect(searchKit(kit, 'hasBookmarks')).toEqual(['RegistryWatchParts']);
});
