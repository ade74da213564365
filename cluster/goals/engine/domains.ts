/** The exams of the CNCF by whose domains the goals are marked. */
export const exams = ['cka', 'ckad'] as const;
export type Exam = (typeof exams)[number];

/** A field of knowledge that an exam asks. */
export interface Domain {
  readonly exam: Exam;
  /** As goal.json has it. Both exams have a `networking`. */
  readonly name: string;
  /** As the curriculum has it. */
  readonly title: string;
  /** Its share of the exam, in percent. */
  readonly weight: number;
}

/** From https://github.com/cncf/curriculum, `cka/README.md` and `ckad/README.md`. */
export const domains: readonly Domain[] = [
  {
    exam: 'cka',
    name: 'architecture',
    title: 'Cluster Architecture, Installation & Configuration',
    weight: 25,
  },
  { exam: 'cka', name: 'workloads', title: 'Workloads & Scheduling', weight: 15 },
  { exam: 'cka', name: 'networking', title: 'Services & Networking', weight: 20 },
  { exam: 'cka', name: 'storage', title: 'Storage', weight: 10 },
  { exam: 'cka', name: 'troubleshooting', title: 'Troubleshooting', weight: 30 },
  { exam: 'ckad', name: 'design', title: 'Application Design and Build', weight: 20 },
  { exam: 'ckad', name: 'deployment', title: 'Application Deployment', weight: 20 },
  {
    exam: 'ckad',
    name: 'observability',
    title: 'Application Observability and Maintenance',
    weight: 15,
  },
  {
    exam: 'ckad',
    name: 'configuration',
    title: 'Application Environment, Configuration and Security',
    weight: 25,
  },
  { exam: 'ckad', name: 'networking', title: 'Services and Networking', weight: 20 },
];

/** The domains of one exam. */
export function domainsOf(exam: Exam): Domain[] {
  return domains.filter((domain) => domain.exam === exam);
}

/** Whether a goal is marked with this domain. */
export function isInDomain(
  goal: Partial<Record<Exam, string | undefined>>,
  { exam, name }: Domain,
): boolean {
  return goal[exam] === name;
}
