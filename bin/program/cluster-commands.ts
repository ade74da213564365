import { type Command, Option } from 'commander';
import type { EndWith } from '../exit-code.ts';
import { clusterPort } from '../learner/editor-launch.ts';
import { clusterGroups, groups } from './help-groups.ts';
import { workspace } from './options.ts';
import { collect, nodes, positive, wholeNumber } from './read-values.ts';

/** `course cluster`: the learner's cluster. */
export function addClusterCommands(program: Command, endWith: EndWith): void {
  const cluster = program
    .command('cluster')
    .helpGroup(groups.watch)
    .description('run your parts as a cluster for the real kubectl and etcdctl')
    .hook('preAction', async () => (await import('../../cluster/index.ts')).demandUnix());
  const command = (words: string, description: string, example: string) =>
    cluster
      .command(words)
      .description(description)
      .addOption(workspace())
      .addHelpText('after', `\nExample:\n  ${example}`);
  command('up', 'start it in the background', 'npx course cluster up')
    .helpGroup(clusterGroups.run)
    .option(
      '--with <exercise...>',
      'with your own files of these exercises; by default all that have passed',
    )
    .option('--references', 'with nothing of your own')
    .option('--nodes <n>', 'for a new cluster: how many nodes, 1 to 5; by default 2', nodes)
    .option(
      '--debug [port]',
      `let a debugger in, at port ${clusterPort} if you name none`,
      wholeNumber,
    )
    .action(async (options) => (await import('../commands/cluster/up.ts')).up(options));
  command('down', 'stop it and keep its objects', 'npx course cluster down')
    .helpGroup(clusterGroups.run)
    .option('--delete', 'delete its objects, too; the next `up` makes a new cluster')
    .action(async (options) => (await import('../commands/cluster/down.ts')).down(options));
  command('status', 'show its state, and which parts are yours', 'npx course cluster status')
    .helpGroup(clusterGroups.run)
    .option('--json', 'for programs')
    .action(async (options) => (await import('../commands/cluster/status.ts')).status(options));
  for (const verb of ['stop', 'start'] as const)
    command(
      `${verb} [part...]`,
      `${verb} one part: scheduler, kubelet node-1, etcd 2, job-controller; without a name, list the parts`,
      `npx course cluster ${verb} kubelet node-2`,
    )
      .helpGroup(clusterGroups.run)
      .action(async (words, options) =>
        (await import('../commands/cluster/switch-part.ts')).switchPart(verb, words, options),
      );
  command(
    'restore <file>',
    'replace its objects with those in a snapshot of etcd',
    'npx course cluster restore backup.db',
  )
    .helpGroup(clusterGroups.run)
    .option('--yes', 'do not ask')
    .action(async (file, options) =>
      (await import('../commands/cluster/restore.ts')).restore(file, options),
    );
  command(
    'real-apiserver',
    'run the real kube-apiserver on its etcd',
    'npx course cluster real-apiserver',
  )
    .helpGroup(clusterGroups.use)
    .action(async (options) =>
      (await import('../commands/cluster/real-apiserver.ts')).realApiserver(options),
    );
  command(
    'blame',
    'find out which of your files makes it behave wrongly',
    'npx course cluster blame',
  )
    .helpGroup(clusterGroups.check)
    .option(
      '--with <exercise...>',
      'look at your own files of these exercises; by default those with which it runs',
    )
    .option('--json', 'for programs')
    .action(async (options) =>
      endWith(await (await import('../commands/cluster/blame.ts')).blame(options)),
    );
  command(
    'check',
    'see how much it does of what the official conformance tests of Kubernetes ask for',
    'npx course cluster check --only node',
  )
    .helpGroup(clusterGroups.check)
    .option('--only <area...>', 'only these areas: node, storage, apps')
    .option('--fresh', 'on a new cluster beside yours, with the same files')
    .option('--with <exercise...>', 'on a new cluster with your own files of these exercises')
    .option('--references', 'on a new cluster with nothing of your own')
    .option('--json', 'for programs')
    .action(async (options) =>
      endWith(await (await import('../commands/cluster/check.ts')).check(options)),
    );
  command(
    'shell',
    'open a shell in which kubectl and etcdctl speak to it',
    'npx course cluster shell',
  )
    .helpGroup(clusterGroups.use)
    .option('--drill', 'follow a drill to the throwaway cluster of a goal, and back')
    .action(async (options) => (await import('../commands/cluster/shell/shell.ts')).shell(options));
  command(
    'get <resources> [name]',
    'show objects as `kubectl get` does, without kubectl',
    'npx course cluster get pods -A',
  )
    .helpGroup(clusterGroups.use)
    .option('-n, --namespace <name>', 'the namespace', 'default')
    .option('-A, --all-namespaces', 'all namespaces')
    .option('-l, --selector <labels>', 'only those with these labels: app=web')
    .addOption(new Option('-o, --output <form>', 'more columns').choices(['wide']))
    .action(async (resources, name, options) =>
      (await import('../commands/cluster/get.ts')).get(resources, name, options),
    );
  command(
    'logs',
    'search what all containers have printed, also those of Pods that are gone',
    'npx course cluster logs --selector app=web --grep error --since 10m',
  )
    .helpGroup(clusterGroups.use)
    .option('-n, --namespace <name>', 'only this namespace; by default all')
    .option('-p, --pod <name>', 'only this Pod')
    .option('-c, --container <name>', 'only containers with this name')
    .option('-l, --selector <labels>', 'only Pods with these labels: app=web')
    .option('--grep <text>', 'only lines with this text')
    .option('--since <time>', 'only the last seconds, minutes or hours: 30s, 10m, 2h')
    .option('--tail <n>', 'only the last lines', positive)
    .option('-f, --follow', 'go on with what is printed from now on')
    .option('--timestamps', 'say when each line was printed')
    .option('--json', 'for programs: each line as an object')
    .action(async (options) => (await import('../commands/cluster/logs.ts')).logs(options));
  command(
    'install <chart>',
    'install a Helm chart, or upgrade it: a folder, or "shop" or "hello" from the course',
    'npx course cluster install shop --set replicas=2',
  )
    .helpGroup(clusterGroups.use)
    .option('--name <name>', 'the name of the release; by default that of the chart')
    .option('-n, --namespace <name>', 'the namespace', 'default')
    .option(
      '-f, --values <file>',
      'a YAML file with values; later ones lie over earlier ones',
      collect,
    )
    .option(
      '--set <settings>',
      'values, which lie over the files: image.tag=2,hosts={a,b}',
      collect,
    )
    .option('--set-string <settings>', 'the same, and every value stays a text', collect)
    .option('--reset-values', 'for an upgrade: forget the values of the last time')
    .option('--dry-run', 'only print the objects')
    .action(async (chart, options) =>
      (await import('../commands/cluster/install.ts')).install(chart, options),
    );
  command(
    'uninstall <name>',
    'remove what `install` has installed',
    'npx course cluster uninstall shop',
  )
    .helpGroup(clusterGroups.use)
    .option('-n, --namespace <name>', 'the namespace', 'default')
    .action(async (name, options) =>
      (await import('../commands/cluster/uninstall.ts')).uninstall(name, options),
    );
  command(
    'env',
    'print the settings with which your own shell does the same',
    'eval "$(npx course cluster env)"',
  )
    .helpGroup(clusterGroups.use)
    .action(async (options) => (await import('../commands/cluster/env.ts')).env(options));
  command(
    'join',
    'let your scheduler place Pods in a real cluster',
    'npx course cluster join --kubeconfig kind.kubeconfig',
  )
    .helpGroup(clusterGroups.use)
    .requiredOption('--kubeconfig <file>', 'of that cluster; KUBECONFIG is never used')
    .option('--context <name>', 'a context of that file; by default its current one')
    .option('--namespace <name>', 'the only one in which it places Pods', 'course')
    .option(
      '--with <exercise...>',
      'with your own files of these exercises; by default all that have passed',
    )
    .option('--references', 'with nothing of your own')
    .action(async (options) => (await import('../commands/cluster/join.ts')).join(options));
  command(
    'goal [goal]',
    'repair or build something with kubectl; without a name, list the goals',
    'npx course cluster goal bakery',
  )
    .helpGroup(clusterGroups.use)
    .option('--hint', 'the next hint')
    .option('--solution', 'show the model solution')
    .option('--check', 'check whether you have reached it: exit code 0, or 1 for not yet')
    .option('--no-wait', 'set it up, and do not wait until you have reached it')
    .option('--leave', 'remove the goal from your cluster; your own objects stay')
    .option('--domain <name>', 'list only one domain of the CKA or CKAD, such as storage')
    .action(async (name, options) =>
      endWith(await (await import('../commands/cluster/goal/goal.ts')).goal(name, options)),
    );
  command(
    'drill',
    'play several goals with a clock, and get a result by exam domain',
    'npx course cluster drill --exam ckad --goals 10',
  )
    .helpGroup(clusterGroups.use)
    .option('--exam <name>', 'spread the goals as cka or ckad weighs its domains; by default cka')
    .option('--domain <name>', 'only goals of this domain, such as storage or networking')
    .option('--goals <n>', 'how many goals', positive, 5)
    .option('--minutes <n>', 'the time for all goals; by default 6 for each', positive)
    .option('--seed <n>', 'repeat the drill that had this number', wholeNumber)
    .action(async (options) =>
      endWith(await (await import('../commands/cluster/drill/drill.ts')).drill(options)),
    );
  cluster.commandsGroup(groups.other).helpCommand(true);
}
