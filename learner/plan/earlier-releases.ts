import type { ScoringMode } from '../../grader/index.ts';
import type { Week } from './week.ts';
import { formatAssignment, type WeekRules } from './week-assignment.ts';

/** How a release's plan by component differs from today's, apart from its goals. */
interface EarlierRelease {
  readonly missingLessons: readonly string[];
  readonly points?: Readonly<Record<string, number>>;
  readonly defaultCount?: ScoringMode;
}

const earlierReleases: readonly EarlierRelease[] = [
  // 0d69a0a9 and bee4f7cd
  { missingLessons: ['addons/cascading-failures'] },
  // f53757c9
  {
    missingLessons: ['addons/cascading-failures'],
    points: {
      'kubelet/node-registration-heartbeat': 14,
      'proxy/ipvs-balancer': 8,
      'proxy/service-proxy': 13,
    },
  },
  // fab300bd
  {
    missingLessons: [
      'addons/cascading-failures',
      'apiserver/flow-control',
      'apiserver/metrics',
      'apiserver/upgrades',
      'kubelet/mounts',
    ],
    points: {
      'apiserver/registry': 12,
      'controllers/informer-workqueue': 15,
      'controllers/replicaset': 14,
      'kubelet/node-registration-heartbeat': 14,
      'proxy/ipvs-balancer': 8,
      'proxy/service-proxy': 13,
      'scheduler/node-resources-fit': 12,
    },
    defaultCount: 'steps',
  },
];

/**
 * Returns what earlier releases wrote for a week, but with today's goals. This distinguishes their
 * files from ones that a teacher has edited.
 */
export function listEarlierAssignments(week: Week, rules: WeekRules): string[] {
  if (week.milestones.length > 0 || week.hasProject) return [];
  return earlierReleases.map(({ missingLessons, points, defaultCount }) =>
    formatAssignment(
      { ...week, lessons: week.lessons.filter((id) => !missingLessons.includes(id)) },
      { ...rules, points, count: rules.count ?? defaultCount },
    ),
  );
}
