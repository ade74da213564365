// The actions that computePodActions can return, as phrases that the scene compares and displays.
import { type ActionsCall, joinPhrases, type Phrase, t } from '#scene';

export const createSandbox: Phrase = () => t('scene::create a sandbox');
export const endPod: Phrase = () => t('scene::end the Pod');

export function start(container: string): Phrase {
  return () => t('scene::start {container}', { container });
}

export function stop(container: string): Phrase {
  return () => t('scene::stop {container}', { container });
}

/** Lists the actions that a call returned. */
export function listActions({ args: [, { containers: runs }], result }: ActionsCall): Phrase[] {
  return [
    ...(result.createSandbox ? [createSandbox] : result.killPod ? [endPod] : []),
    ...result.kill.map(({ id }) => stop(runs.find((run) => run.id === id)?.name ?? id)),
    ...result.start.map(start),
  ];
}

export function formatActions(actions: readonly Phrase[]): string {
  return joinPhrases(actions) || t('scene::do nothing');
}
