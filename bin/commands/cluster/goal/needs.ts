import { canIsolatePods, type Goal, type GoalNeed } from '../../../../cluster/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { isInstalled } from '../installed-programs.ts';
import { getInstallCommand, type LessonTool } from '../lesson-tools.ts';

interface Need {
  isMet(): boolean | Promise<boolean>;
  readonly advice: string;
}

const needs: Record<GoalNeed, Need> = {
  bubblewrap: {
    isMet: () => canIsolatePods(),
    advice: 'bubblewrap only works on Linux. Run `npx course doctor` to see how to get it.',
  },
  helm: {
    isMet: () => isInstalled('helm'),
    advice: 'Install Helm: https://helm.sh/docs/intro/install/',
  },
  etcdctl: needTool('etcdctl'),
  openssl: needTool('openssl'),
};

function needTool(tool: LessonTool): Need {
  return {
    isMet: () => isInstalled(tool),
    advice: `Install ${tool}: ${getInstallCommand([tool])}`,
  };
}

/** What these goals need and this computer lacks. */
export async function findLacking(goals: readonly Pick<Goal, 'needs'>[]): Promise<GoalNeed[]> {
  const lacking: GoalNeed[] = [];
  for (const need of new Set(goals.flatMap((goal) => goal.needs ?? [])))
    if (!(await needs[need].isMet())) lacking.push(need);
  return lacking;
}

/** Throws UsageError if this computer cannot play the goal. */
export async function requireNeeds(goal: Pick<Goal, 'name' | 'needs'>): Promise<void> {
  const lacking = await findLacking([goal]);
  if (lacking.length === 0) return;
  throw new UsageError(
    `The "${goal.name}" goal needs ${lacking.join(' and ')}, which this computer doesn't have.`,
    lacking.map((need) => needs[need].advice).join('\n'),
  );
}
