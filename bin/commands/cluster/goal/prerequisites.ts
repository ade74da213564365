import { canIsolatePods, type Goal, type GoalNeed } from '../../../../cluster/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { joinWithAnd, t } from '../../../../text/messages.ts';
import { isInstalled } from '../installed-programs.ts';
import { getInstallCommand, type LessonTool } from '../lesson-tools.ts';

interface Prerequisite {
  isMet(): boolean | Promise<boolean>;
  advice(): string;
}

const prerequisites: Record<GoalNeed, Prerequisite> = {
  bubblewrap: {
    isMet: () => canIsolatePods(),
    advice: () =>
      t('bubblewrap only works on Linux. Run `npx course doctor` to see how to get it.'),
  },
  helm: {
    isMet: () => isInstalled('helm'),
    advice: () => t('Install Helm: https://helm.sh/docs/intro/install/'),
  },
  etcdctl: toolPrerequisite('etcdctl'),
  openssl: toolPrerequisite('openssl'),
};

function toolPrerequisite(tool: LessonTool): Prerequisite {
  return {
    isMet: () => isInstalled(tool),
    advice: () => t('Install {tool}: {command}', { tool, command: getInstallCommand([tool]) }),
  };
}

/** Returns the prerequisites of these goals that this machine is missing. */
export async function findMissingPrerequisites(
  goals: readonly Pick<Goal, 'needs'>[],
): Promise<GoalNeed[]> {
  const missing: GoalNeed[] = [];
  for (const need of new Set(goals.flatMap((goal) => goal.needs ?? [])))
    if (!(await prerequisites[need].isMet())) missing.push(need);
  return missing;
}

/** Throws UsageError if this machine is missing any of the goal's prerequisites. */
export async function requirePrerequisites(goal: Pick<Goal, 'name' | 'needs'>): Promise<void> {
  const missing = await findMissingPrerequisites([goal]);
  if (missing.length === 0) return;
  throw new UsageError(
    t('The "{name}" goal needs {tools}, which this computer doesn\'t have.', {
      name: goal.name,
      tools: joinWithAnd(missing),
    }),
    missing.map((need) => prerequisites[need].advice()).join('\n'),
  );
}
