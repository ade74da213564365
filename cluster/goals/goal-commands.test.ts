import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readGoals } from './engine/read-goals.ts';

const root = join(import.meta.dirname, '..', '..');

const namespacedVerbs =
  'get|describe|edit|patch|delete|create|apply|replace|logs|exec|label|annotate|scale|top|run|wait|expose|set \\w+|rollout \\w+|auth can-i';
/** A verb on its own, such as `kubectl logs`, only names a command. */
const commandPattern = new RegExp(`kubectl (${namespacedVerbs}) [^\\n\`|#]+`, 'g');
const clusterScopedPattern =
  /^kubectl \w+ (nodes?|namespaces?|pv|csr|crds?|(flowschema|prioritylevelconfiguration|resourceslice|cluster\w+|(validating|mutating)\w+)s?|\w+class(es)?)( |$)/;
/** With `-f -`, the namespace is in the manifest. */
const needsNoNamespacePattern = / (-n|-A|--all-namespaces|--raw|--help|-f -|--from|-k)( |$)/;

function listCommandsWithoutNamespace(text: string): string[] {
  const commands = text.replace(/\\\n\s*/g, '').match(commandPattern) ?? [];
  return commands.filter(
    (command) => !clusterScopedPattern.test(command) && !needsNoNamespacePattern.test(command),
  );
}

function listManifestsWithoutNamespace(text: string): string[] {
  const manifests = text.match(/echo '[^']+' \| kubectl (create|apply)/g) ?? [];
  return manifests.filter((manifest) => !/namespace: |PersistentVolume\b/.test(manifest));
}

// Only the terminal UI's shell starts in the goal's namespace. `cluster shell` starts in `default`.
describe.each(['en', 'zh-CN'])('in %s', (language) => {
  it.each(readGoals(root, language))("$name's commands name their namespace", (goal) => {
    const stages = [goal, ...(goal.laterStages ?? [])];
    const texts = stages.flatMap(({ task, hints }) => [task, ...hints]);
    expect(texts.flatMap(listCommandsWithoutNamespace)).toEqual([]);
    expect(texts.flatMap(listManifestsWithoutNamespace)).toEqual([]);
  });
});
