// Lists for the code what lies in folders: the components of the cluster, and the exercises of which they are made. So a new
// one of either is a new folder, and no list has to be kept. The build runs it before anything else.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const head = '// The build writes this file from the folders that it finds: npm run build.\n';

/** Writes `cluster/kubernetes/found/` below `root`. */
export function findClusterParts(root) {
  const exercises = join(root, 'exercises');
  const parts = join(root, 'cluster', 'kubernetes');
  const found = join(parts, 'found');
  mkdirSync(found, { recursive: true });
  write(join(found, 'components.ts'), componentList(join(parts, 'components')));
  write(join(found, 'exercises.ts'), exerciseTypes(exercises));
}

function componentList(dir) {
  const names = folders(dir).filter((name) => existsSync(join(dir, name, 'component.ts')));
  const variable = (name) => name.replace(/-(.)/g, (_, letter) => letter.toUpperCase());
  const imports = names.map(
    (name) =>
      `import { component as ${variable(name)} } from '../components/${name}/component.ts';\n`,
  );
  const list = names.map((name) => `  ${variable(name)},\n`);
  return `${imports.join('')}\n/** Every component of the cluster. */\nexport const components = [\n${list.join('')}];\n`;
}

function exerciseTypes(dir) {
  const ids = folders(dir).flatMap((component) =>
    folders(join(dir, component))
      .filter((name) => existsSync(join(dir, component, name, 'exercise.json')))
      .map((name) => `${component}/${name}`),
  );
  const fields = ids.map((id) => `  readonly '${id}': typeof import('#exercise/${id}');\n`);
  return `/** What the file of each exercise exports. */\nexport interface ExerciseModules {\n${fields.join('')}}\n`;
}

function folders(dir) {
  return readdirSync(dir, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort();
}

/** Only what has changed: a newer date would make everything that is built from it look old. */
function write(path, text) {
  const whole = `${head}${text}`;
  if (!existsSync(path) || readFileSync(path, 'utf8') !== whole) writeFileSync(path, whole);
}
