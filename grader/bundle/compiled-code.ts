// Half of a suite's code runs once, so compiling it takes as long as running it. The build does that ahead.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { Script } from 'node:vm';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { builtFile } from './built-file.ts';
import { hashText } from './hash.ts';

const head = '(function (require, module, exports) {';

/** A CommonJS text as a script that gives its function. What V8 has compiled is ignored where it does not fit. */
export function scriptOf(code: string, filename: string, cachedData?: Buffer): Script {
  const place = { filename, columnOffset: -head.length };
  return new Script(`${head}${code}\n})`, { ...place, ...(cachedData && { cachedData }) });
}

/** What V8 has made of a text when the course was built, for this version of Node; undefined where it was not built for it. */
export function readCompiled(code: string): Buffer | undefined {
  const path = pathOf(code);
  return existsSync(path) ? inflateRawSync(readFileSync(path)) : undefined;
}

/** Compiles a text with all of its functions, and keeps that for processes with the flags of this one. */
export function keepCompiled(code: string): void {
  setFlagsFromString('--no-lazy');
  const script = scriptOf(code, 'kept.js');
  // V8 takes it only where all flags are as they were now.
  setFlagsFromString('--lazy');
  const path = pathOf(code);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, deflateRawSync(script.createCachedData()));
}

/** V8 itself compares only how long a text is. So its hash is the name, with the version and the processor. Flags it compares. */
export function pathOf(code: string): string {
  const { arch, versions } = process;
  return builtFile('compiled', hashText([versions.v8, arch, code].join('\n')));
}
