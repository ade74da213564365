import {
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { transform } from 'esbuild';
import { speedUpSpreads } from '../speed-up-spreads.ts';

const folders = ['.ci', 'bin', 'cluster', 'exercises', 'grader'];
const home = '/node_modules/.cache/plain-modules';
const relativeImport = /(?<=(?:from|import) ?\(?["`])\.[^"`]*?\.tsx?(?=["`])/g;
const anyImport = /(?<=(?:from|import) ?\(?")\.[^"]*\.js(?=")/g;

/** The sources of a checkout as JavaScript that Node can load itself, in a folder of the same shape. */
export class PlainModules {
  private readonly imports = new Map<string, readonly string[]>();

  constructor(private readonly root: string) {}

  /** Where the module of a source file lies; undefined for a test, and for what is no TypeScript of this checkout. */
  findModule(source: string): string | undefined {
    const path = relative(this.root, source);
    const isOurs = folders.includes(path.split('/')[0]!) && /(?<!\.test|\.d)\.tsx?$/.test(path);
    return isOurs ? join(this.root, home, toJavaScript(path)) : undefined;
  }

  /** Writes each module whose source has changed. */
  async update(): Promise<void> {
    this.imports.clear();
    const sources = folders.flatMap((folder) =>
      readdirSync(join(this.root, folder), { recursive: true, encoding: 'utf8' }).map((path) =>
        join(this.root, folder, path),
      ),
    );
    await Promise.all(sources.map((source) => this.updateModule(source)));
    this.writeManifest();
  }

  /** Whether one module imports another, by way of however many. */
  reaches(from: string, to: string): boolean {
    const reached = new Set([from]);
    for (const module of reached) for (const next of this.listImports(module)) reached.add(next);
    return reached.has(to);
  }

  private listImports(module: string): readonly string[] {
    if (!this.imports.has(module)) {
      const isThere = statSync(module, { throwIfNoEntry: false });
      const named = (isThere && readFileSync(module, 'utf8').match(anyImport)) || [];
      const paths = named.map((path) => join(dirname(module), path));
      this.imports.set(module, paths);
    }
    return this.imports.get(module)!;
  }

  /** A module has the date of its source. */
  private async updateModule(source: string): Promise<void> {
    const module = this.findModule(source);
    if (!module) return;
    const { mtime } = statSync(source);
    if (statSync(module, { throwIfNoEntry: false })?.mtime.getTime() === mtime.getTime()) return;
    const { code, map } = await stripTypes(source);
    writeWhole(`${module}.map`, map);
    writeWhole(module, `${code}//# sourceMappingURL=${basename(module)}.map\n`);
    utimesSync(module, mtime, mtime);
  }

  /** By it Node finds `course/kit`, `#suite` and the like. */
  private writeManifest(): void {
    const { imports } = JSON.parse(readFileSync(join(this.root, 'package.json'), 'utf8'));
    const exports = { './kit': './exercises/kit/index.ts' };
    const manifest = JSON.stringify({ name: 'course', type: 'module', imports, exports });
    writeWhole(join(this.root, home, 'package.json'), manifest.replaceAll('.ts"', '.js"'));
  }
}

/** A module finds its files beside its source. One that is no TypeScript says so to whoever imports it. */
async function stripTypes(source: string): Promise<{ code: string; map: string }> {
  try {
    const { code, map } = await transform(readFileSync(source, 'utf8'), {
      loader: source.endsWith('x') ? 'tsx' : 'ts',
      sourcefile: source,
      sourcemap: 'external',
      sourcesContent: false,
      target: 'node20',
      jsx: 'automatic',
      tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
    });
    const plain = speedUpSpreads(code)
      .replace(relativeImport, toJavaScript)
      .replace(/import\.meta\.(url|dirname)/g, `$&.replace("${home}", "")`);
    return { code: plain, map };
  } catch (error) {
    return { code: `throw new SyntaxError(${JSON.stringify(String(error))});\n`, map: '{}' };
  }
}

function toJavaScript(path: string): string {
  return path.replace(/\.tsx?$/, '.js');
}

/** Another run of tests can read it at the same time. */
function writeWhole(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.${process.pid}`, text);
  renameSync(`${path}.${process.pid}`, path);
}
