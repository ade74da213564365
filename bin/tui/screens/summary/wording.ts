/** What each component does for the rest of the cluster. */
export const componentDescriptions: Readonly<Record<string, string>> = {
  start: "A first function, before you start on the cluster's components.",
  course: 'What the components are and which ones talk to each other.',
  etcd: "It stores all of the cluster's state.",
  apiserver: 'Every other component reads and writes through it.',
  scheduler: 'It assigns each new Pod to a node.',
  controllers: 'They compare the desired state with the actual state and fix the difference.',
  kubelet: 'It starts the Pods on its node and reports their status.',
  proxy: "It routes connections for a Service to that Service's Pods.",
  addons: 'They add DNS, ingress for browsers, autoscaling, packages and logs.',
};

/** User-facing text for the summary screen. */
export const messages = {
  componentComplete: (title: string) => `${title} is complete`,
  suggestionsHeading: 'Where to go next',
  scrollPrompt: 'Press Space for next steps, or s to save this page.',
  save: 'Press s to save this page as Markdown for a README.',
  sceneUnavailable: "This scene plays from the whole cluster's page, after the last ★.",
  clusterProgress: (passed: number, exercises: number) => {
    if (passed === 0)
      return "You haven't built any components yet. Each exercise you pass becomes part of your cluster.";
    return `You've written ${passed} of its ${exercises} components. Each exercise you pass adds another.`;
  },
  files: (folder: string) =>
    `Your code is in ${folder}. To see this page again, press I on the map.`,
  unread: (titles: readonly string[]) => `Still unread: ${titles.join(', ')}.`,
  unreadMany: (count: number, title: string) => `Still unread: ${title} and ${count - 1} more.`,
  keepReading: 'Press Enter to keep reading.',
  completed: (title: string) => `${title}. Press ] for a summary.`,
  summaryReminder: (title: string, key: string) =>
    `${title}. Press ${key} on the map for a summary.`,
  next: (title: string) => `Next: ${title} (press Enter)`,
} as const;
