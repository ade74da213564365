import {
  explainWhyImagesCannotRun,
  findIsolation,
  type Goal,
  type GoalNeed,
  suggestIsolation,
  suggestIsolationBriefly,
} from '../../../../cluster/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { joinSentences, joinWithAnd, t } from '../../../../text/messages.ts';
import { describeGoalObstacle, isInstalled } from '../installed-programs.ts';
import { getInstallCommand, type LessonTool } from '../lesson-tools.ts';

interface Prerequisite {
  isMet(): boolean;
  advice(): string;
}

const prerequisites: Record<GoalNeed, Prerequisite> = {
  bubblewrap: {
    isMet: () => findIsolation().isAvailable,
    advice: suggestIsolation,
  },
  helm: {
    isMet: () => isInstalled('helm'),
    advice: () => t('Install Helm: https://helm.sh/docs/intro/install/'),
  },
  etcdctl: toolPrerequisite('etcdctl'),
  openssl: toolPrerequisite('openssl'),
  images: {
    isMet: () => explainWhyImagesCannotRun() === undefined,
    advice() {
      const missing = explainWhyImagesCannotRun();
      return missing ? joinSentences([missing.message, missing.fix]) : '';
    },
  },
};

function toolPrerequisite(tool: LessonTool): Prerequisite {
  return {
    isMet: () => isInstalled(tool),
    advice: () => t('Install {tool}: {command}', { tool, command: getInstallCommand([tool]) }),
  };
}

/** Returns the prerequisites of these goals that this machine is missing. */
export function findMissingPrerequisites(goals: readonly Pick<Goal, 'needs'>[]): GoalNeed[] {
  const needs = new Set(goals.flatMap((goal) => goal.needs ?? []));
  return [...needs].filter((need) => !prerequisites[need].isMet());
}

/** Names prerequisites for use in a sentence. */
export function formatNeeds(needs: readonly GoalNeed[]): string {
  return joinWithAnd(
    needs.map((need) => (need === 'images' ? t('support for real images') : need)),
  );
}

/** Follows a list of unavailable goals with the way to get bubblewrap or real images, if needed. */
export function suggestForUnavailableGoals(needs: readonly string[]): string[] {
  if (needs.includes('bubblewrap')) return [suggestIsolationBriefly()];
  if (!needs.includes('images')) return [];
  return [findIsolation().isAvailable ? prerequisites.images.advice() : suggestIsolationBriefly()];
}

/** Throws UsageError if this machine is missing any of the goal's prerequisites. */
export function requirePrerequisites(goal: Pick<Goal, 'name' | 'needs'>): void {
  const error = checkPrerequisites(goal);
  if (error) throw error;
}

/** Says what this computer lacks for playing goals, or this goal. Returns null if it's ready. */
export function describeObstacle(goal?: Goal): string | null {
  const obstacle = describeGoalObstacle();
  const error = goal && checkPrerequisites(goal);
  return error && !obstacle ? `${error.message} ${error.fix}` : obstacle;
}

function checkPrerequisites(goal: Pick<Goal, 'name' | 'needs'>): UsageError | undefined {
  const missing = findMissingPrerequisites([goal]);
  if (missing.length === 0) return undefined;
  return new UsageError(
    t('The "{name}" goal needs {tools}, which this computer doesn\'t have.', {
      name: goal.name,
      tools: formatNeeds(missing),
    }),
    missing.map((need) => prerequisites[need].advice()).join('\n'),
  );
}
