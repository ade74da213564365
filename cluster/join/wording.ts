import { quoteShellArg } from '../../platform/index.ts';
import { consentLabel } from './request-filter.ts';

/** The messages that `cluster join` prints while it runs. */
export const messages = {
  joined: (server: string, namespace: string) =>
    `Your scheduler joined ${server} in the ${namespace} namespace.`,
  noAccess: (server: string, error: Error) =>
    `Your scheduler can't join ${server}: ${describeError(error)}`,
  parts: (all: readonly string[], own: readonly string[]) =>
    `Your files: ${listParts(own)}\nReference solutions: ${listParts(all.filter((id) => !own.includes(id)))}`,
  weakSandbox: (advice: string) =>
    `Your files are running without bubblewrap. The course checks every call they make, but code that escapes its process could read your kubeconfig and use the network. Only join with files you trust.\n${advice}`,
  waiting: (schedulerName: string) =>
    `Waiting for Pods with schedulerName: ${schedulerName}. Press Ctrl+C to stop.`,
  disconnected: 'Your scheduler has disconnected. Its Pods stay on their nodes.',

  bound: (pod: string, node: string, reason: string, ignored: readonly string[]) =>
    `${pod} scheduled on ${node}: ${reason}${ignored.length > 0 ? ` (this scheduler ignores ${ignored.join(' and ')})` : ''}`,
  noReason: 'your scheduler gave no reason',
  unscheduled: (pod: string, reason: string) => `${pod} is unschedulable: ${reason}`,
  failed: (pod: string, reason: string) =>
    `${pod} couldn't be bound and will be retried: ${reason}`,
  unsupported: (requirements: readonly string[]) =>
    `this scheduler can't check ${requirements.join(' or ')}`,
  gated: (pod: string) => `${pod} is waiting for its schedulingGates to be removed`,
  wrongNamespace: (pod: string, namespace: string) =>
    `${pod} was skipped: it isn't in the ${namespace} namespace`,
  notWritten: (what: string, pod: string, error: Error) =>
    `Couldn't write the ${what} for ${pod}: ${describeError(error)}`,
  gone: (pod: string) => `the Pod ${pod} doesn't exist`,
  onlyBinds: 'your scheduler can only bind Pods',

  apiserverUnavailable: (error: Error, ms: number) =>
    `The apiserver is unavailable (${describeError(error)}). Retrying in ${ms / 1000} s.`,
  apiserverRecovered: 'The apiserver is responding again.',
  stopped: (reason: string, ms: number) =>
    `The scheduler stopped: ${reason}\nRestarting in ${ms / 1000} s.`,
  replaced: (own: readonly string[]) =>
    `Using the reference solutions for these files until you save them again: ${listParts(own)}`,
  fileLoaded: (file: string) => `The scheduler is now using the ${file} you saved.`,
  fileRejected: (file: string, reason: string) =>
    `The scheduler isn't using the ${file} you saved: ${reason}`,
};

/** Suggested fixes for when the scheduler can't join. */
export const fixes = {
  server: 'Check that the cluster is running and that the kubeconfig is up to date.',
  permissions: 'Use a kubeconfig whose user can read the namespace and all nodes and Pods.',
  consent(missing: 'namespace' | 'label', { kubeconfig, context, namespace }: Target): string {
    const flags = `--kubeconfig ${quoteShellArg(kubeconfig)}${context ? ` --context ${quoteShellArg(context)}` : ''}`;
    return [
      'To allow your scheduler into this cluster, run:',
      ...(missing === 'namespace' ? [`  kubectl create namespace ${namespace} ${flags}`] : []),
      `  kubectl label --overwrite namespace ${namespace} ${consentLabel.key}=${consentLabel.value} ${flags}`,
    ].join('\n');
  },
};

interface Target {
  readonly kubeconfig: string;
  readonly context?: string | undefined;
  readonly namespace: string;
}

function listParts(exercises: readonly string[]): string {
  return exercises.map((id) => id.replace('scheduler/', '')).join(', ') || 'none';
}

/** A connection error for a host with several addresses has a code but no message. */
function describeError({ name, message, code }: NodeJS.ErrnoException): string {
  return name === 'AbortError' ? 'the request timed out' : message || `${code}`;
}
