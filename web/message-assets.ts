// Splits a language's catalog into one file for each page script and simulation, so that a page
// loads only the messages that it can show.
import type { Metafile } from 'esbuild';
import { getStoryOwner } from '../cluster/index.ts';
import { extractMessages } from '../content/index.ts';
import { listLessonSimulations, readCatalog } from '../exercises/index.ts';
import { readBuiltSimulation } from '../grader/browser.ts';
import { courseRoot } from '../grader/index.ts';
import type { MessageCatalog } from '../text/messages.ts';
import { messageScriptAsset } from './frame/layout.ts';
import { simulationMessagesAsset } from './simulation/simulation-messages.ts';

type Asset = [name: string, content: string];

/** Returns the message files for a language, given the metafiles of the site's bundles. */
export function listMessageAssets(
  catalog: MessageCatalog,
  metafiles: readonly Metafile[],
): Asset[] {
  const exercises = readCatalog(courseRoot);
  const sourcesOf = (bundle: string) => listSources(bundle, metafiles);
  const exerciseFiles = exercises.map(({ id }) => `exercises/${id}/exercise.json`);
  // A page also holds the messages that it passes on to its worker.
  const pageSources = {
    front: [...['front', 'playground'].flatMap(sourcesOf), ...exerciseFiles],
    reading: sourcesOf('reading'),
    search: sourcesOf('search'),
    workbench: [...sourcesOf('workbench'), ...exerciseFiles],
  };
  const scripts = Object.entries(pageSources).map(
    ([bundle, sources]): Asset => [
      messageScriptAsset(bundle, catalog.language),
      `globalThis.courseMessages=${JSON.stringify(selectMessages(catalog, sources))}`,
    ],
  );
  const owners = [...exercises, ...listLessonSimulations(courseRoot), getStoryOwner(courseRoot)];
  const runnerSources = sourcesOf('simulation');
  return [
    ...scripts,
    ...owners.flatMap(({ id }) => listSimulationAssets(id, catalog, runnerSources)),
  ];
}

function listSimulationAssets(
  id: string,
  catalog: MessageCatalog,
  runnerSources: readonly string[],
): Asset[] {
  const built = readBuiltSimulation(id);
  if (!built) return [];
  const content = selectMessages(catalog, [...Object.keys(built.inputs), ...runnerSources]);
  return [[simulationMessagesAsset(id, catalog.language), JSON.stringify(content)]];
}

/** Lists the files that are left in a bundle after tree shaking. */
function listSources(bundle: string, metafiles: readonly Metafile[]): string[] {
  const outputs = metafiles.flatMap(({ outputs }) => Object.entries(outputs));
  const [, { inputs }] = outputs.find(([path]) => path.endsWith(`/${bundle}.js`))!;
  return Object.keys(inputs).filter((path) => inputs[path]!.bytesInOutput > 0);
}

function selectMessages(
  { language, messages }: MessageCatalog,
  sources: readonly string[],
): MessageCatalog {
  const ids = extractMessages(courseRoot, sources);
  return {
    language,
    messages: Object.fromEntries(Object.entries(messages).filter(([id]) => ids.has(id))),
  };
}
