// Generates the lists of cluster components and exercises by scanning their directories, so adding
// one only takes a new directory. The build runs this first.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const header = '// The build writes this file from the folders that it finds: npm run build.\n';

/** Generates `cluster/kubernetes/generated/` under `root`. */
export function findClusterParts(root) {
  const exercises = join(root, 'exercises');
  const kubernetesDir = join(root, 'cluster', 'kubernetes');
  const outDir = join(kubernetesDir, 'generated');
  mkdirSync(outDir, { recursive: true });
  writeIfChanged(
    join(outDir, 'components.ts'),
    generateComponentList(join(kubernetesDir, 'components')),
  );
  writeIfChanged(join(outDir, 'exercises.ts'), generateExerciseTypes(exercises));
}

function generateComponentList(dir) {
  const names = listSubdirs(dir).filter((name) => existsSync(join(dir, name, 'component.ts')));
  const toCamelCase = (name) => name.replace(/-(.)/g, (_, letter) => letter.toUpperCase());
  const imports = names.map(
    (name) =>
      `import { component as ${toCamelCase(name)} } from '../components/${name}/component.ts';\n`,
  );
  const list = names.map((name) => `  ${toCamelCase(name)},\n`);
  return `${imports.join('')}\n/** Every component of the cluster. */\nexport const components = [\n${list.join('')}];\n`;
}

function generateExerciseTypes(dir) {
  const ids = listSubdirs(dir).flatMap((component) =>
    listSubdirs(join(dir, component))
      .filter((name) => existsSync(join(dir, component, name, 'exercise.json')))
      .map((name) => `${component}/${name}`),
  );
  const fields = ids.map((id) => `  readonly '${id}': typeof import('#exercise/${id}');\n`);
  return `/** What the file of each exercise exports. */\nexport interface ExerciseModules {\n${fields.join('')}}\n`;
}

function listSubdirs(dir) {
  return readdirSync(dir, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort();
}

/**
 * Writes only if the content changed, because a newer mtime would trigger a rebuild of everything
 * that depends on it.
 */
function writeIfChanged(path, text) {
  const content = `${header}${text}`;
  if (!existsSync(path) || readFileSync(path, 'utf8') !== content) writeFileSync(path, content);
}
