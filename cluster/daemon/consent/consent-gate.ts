import { isDeepStrictEqual } from 'node:util';
import type { Container } from 'course/kit';
import { courseRoot } from '../../../grader/index.ts';
import { listGoalContainers } from '../../goals/engine/goal-containers.ts';
import { canInjectCode, listManifestCommands } from '../../runtime/images/manifest-code.ts';
import type { StartContainerCommand } from '../../runtime/pod/local-pod.ts';
import { readConsent } from './stored-consent.ts';

/**
 * Decides which containers may start without isolation. Any manifest can claim a label or a goal's
 * namespace, so a goal's container is recognized by the commands that it runs.
 */
export class ConsentGate {
  readonly #workspace: string;
  readonly #trustedPrefixes = new Set<string>();
  #goalContainers: ReturnType<typeof listGoalContainers> | undefined;

  constructor(workspace: string) {
    this.#workspace = workspace;
  }

  /** Exempts the namespaces that a scene or a check is about to create, by their random prefix. */
  trustNamespaces(prefix: string): void {
    this.#trustedPrefixes.add(prefix);
  }

  readonly mayStart = (start: StartContainerCommand): boolean => {
    const { container, pod } = start;
    if ([...this.#trustedPrefixes].some((prefix) => pod.namespace.startsWith(prefix))) return true;
    if (readConsent(this.#workspace)) return true;
    return (
      !canInjectCode(container, start) &&
      !passesOption(container) &&
      listManifestCommands(container).every((each) => this.#isGoalCommand(pod.namespace, each))
    );
  };

  #isGoalCommand(namespace: string, command: readonly string[]): boolean {
    this.#goalContainers ??= listGoalContainers(courseRoot);
    return this.#goalContainers
      .filter((each) => each.namespace === namespace)
      .flatMap(({ container }) => listManifestCommands(container))
      .some((each) => isDeepStrictEqual(each, command));
  }
}

/** A variable could turn an argument of a goal's command, as in `curl "$URL"`, into an option. */
function passesOption(container: Container): boolean {
  const text = listManifestCommands(container).flat().join(' ');
  return (container.env ?? []).some(
    ({ name, value = '' }) => value.startsWith('-') && text.includes(`"$${name}"`),
  );
}
