import { msg } from '../../../text/messages.ts';

/** The CNCF exams whose domains are used to categorize goals. */
export const exams = ['cka', 'ckad'] as const;
export type Exam = (typeof exams)[number];

/** A topic area in an exam's curriculum. */
export interface Domain {
  readonly exam: Exam;
  /** The name used in goal.json. It's only unique within an exam: both have `networking`. */
  readonly name: string;
  /** The title in the official curriculum. */
  readonly title: string;
  /** Its share of the exam, in percent. */
  readonly weight: number;
}

/** From https://github.com/cncf/curriculum, `cka/README.md` and `ckad/README.md`. */
export const domains: readonly Domain[] = [
  {
    exam: 'cka',
    name: 'architecture',
    title: msg('Cluster Architecture, Installation & Configuration'),
    weight: 25,
  },
  { exam: 'cka', name: 'workloads', title: msg('Workloads & Scheduling'), weight: 15 },
  { exam: 'cka', name: 'networking', title: msg('Services & Networking'), weight: 20 },
  { exam: 'cka', name: 'storage', title: msg('Storage'), weight: 10 },
  { exam: 'cka', name: 'troubleshooting', title: msg('Troubleshooting'), weight: 30 },
  { exam: 'ckad', name: 'design', title: msg('Application Design and Build'), weight: 20 },
  { exam: 'ckad', name: 'deployment', title: msg('Application Deployment'), weight: 20 },
  {
    exam: 'ckad',
    name: 'observability',
    title: msg('Application Observability and Maintenance'),
    weight: 15,
  },
  {
    exam: 'ckad',
    name: 'configuration',
    title: msg('Application Environment, Configuration and Security'),
    weight: 25,
  },
  { exam: 'ckad', name: 'networking', title: msg('Services and Networking'), weight: 20 },
];

export function domainsOf(exam: Exam): Domain[] {
  return domains.filter((domain) => domain.exam === exam);
}

export function isInDomain(
  goal: Partial<Record<Exam, string | undefined>>,
  { exam, name }: Domain,
): boolean {
  return goal[exam] === name;
}
