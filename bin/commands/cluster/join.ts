import { joinCluster } from '../../../cluster/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { gradeAndSaveVersion } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { withInterrupt } from '../../interrupt.ts';
import { getPageStyle, printText } from '../../terminal.ts';
import { chooseOwnParts, clusterTarget, type OwnPartsOptions } from '../own-parts.ts';
import { wrapOutput } from './wrap-output.ts';

interface JoinOptions extends OwnPartsOptions {
  readonly kubeconfig: string;
  readonly context?: string;
  readonly namespace: string;
}

/** Runs the learner's scheduler against a real Kubernetes cluster until Ctrl+C. */
export async function join({ kubeconfig, context, namespace, ...options }: JoinOptions) {
  if (!/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(namespace))
    throw new UsageError(
      `"${namespace}" isn't a valid namespace name.`,
      'Use lowercase letters, digits and "-". For example: --namespace course',
    );
  const catalog = readCatalog(courseRoot);
  const parts = await chooseOwnParts(clusterTarget, catalog, options);
  const problem = await withInterrupt((signal) =>
    joinCluster({
      ...{ kubeconfig, context, namespace, catalog, ...parts },
      grade: gradeAndSaveVersion,
      pinned: options.with ? parts.own : [],
      print: (text) => printText(`${wrap(text, '  ')}\n`),
      signal,
    }),
  );
  if (problem) throw new UsageError(wrap(problem.message), wrap(problem.fix));
}

function wrap(text: string, indent?: string): string {
  return wrapOutput(text, getPageStyle().width, indent);
}
