// A step of the build: keeps what V8 makes of each suite. It sets flags, so it has a process of its own.
import { readCatalog } from '../exercises/catalog.ts';
import { readBuilt } from '../grader/bundle/built-file.ts';
import { keepCompiled } from '../grader/bundle/compiled-code.ts';
import { courseRoot } from '../grader/course-root.ts';
import { compiledSuitePath, type SuiteCode } from '../grader/engine/suite/suite-code.ts';
import { tuneV8 } from '../grader/engine/tune-v8.ts';

tuneV8();
for (const { id } of readCatalog(courseRoot)) {
  const suite = readBuilt<SuiteCode>(compiledSuitePath(id));
  if (suite) keepCompiled(suite.code);
}
