import { isInstalled } from './installed-programs.ts';

/** The tools besides kubectl that lessons and goals use, with their package names. */
export const lessonTools = {
  curl: { apt: 'curl', brew: 'curl' },
  dig: { apt: 'bind9-dnsutils', brew: 'bind' },
  etcdctl: { apt: 'etcd-client', brew: 'etcd' },
  openssl: { apt: 'openssl', brew: 'openssl' },
} as const;

export type LessonTool = keyof typeof lessonTools;

/** Returns the command that installs these tools on this platform. */
export function getInstallCommand(tools: readonly LessonTool[]): string {
  const manager = process.platform === 'darwin' ? 'brew' : 'apt';
  const packages = tools.map((tool) => lessonTools[tool][manager]).join(' ');
  return `${manager === 'brew' ? 'brew' : 'sudo apt-get'} install ${packages}`;
}

/** Lists the tools that aren't installed. */
export function listMissingTools(): LessonTool[] {
  return (Object.keys(lessonTools) as LessonTool[]).filter((tool) => !isInstalled(tool));
}
