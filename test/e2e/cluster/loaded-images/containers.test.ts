import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createTempDir } from '../../../support/create-temp-dir.ts';
import { getArchive, hasImages, hasPrograms } from '../../../support/test-images.ts';
import { canRunImages, createPod, createService, ImageCluster } from './image-cluster.ts';

const readinessProbe = { httpGet: { path: '/version', port: 8080 }, periodSeconds: 1 };

/** Answers each datagram with the Pod's name, on the same port number as the web server. */
const udpServer = {
  name: 'udp',
  image: 'shop:1',
  args: [`trap exit USR1; while :; do netcat -nulp 8080 -c hostname & wait; done`],
  ports: [{ containerPort: 8080, protocol: 'UDP' }],
};

function createApp(name: string) {
  const containers = [{ name: 'app', image: 'shop:1', readinessProbe }, udpServer];
  return [createPod(name, {}, { containers }), createService(name, 8080, ['TCP', 'UDP'])];
}

/**
 * Lists the type, mode and link target of everything under the current directory, and each file's
 * hash. It leaves out what the runtime mounts, and the file that the image's command writes.
 */
const listFiles = `
list() {
  find . \\( -path ./proc -o -path ./dev -o -path ./sys -o -path ./etc/hosts -o -path ./etc/hostname \\
    -o -path ./etc/resolv.conf -o -path ./www/name \\) -prune -o -mindepth 1 "$@"
}
list -exec stat -c '%a %F %N' {} + | sort
list -type f -exec sha256sum {} + | sort`;

describe.skipIf(!canRunImages || !hasImages('shop:1', 'shop:2'))('a loaded image', () => {
  let cluster: ImageCluster;
  const get = (pod: string, host: string) => cluster.exec(pod, `wget -qO- ${host}:8080/name`);

  beforeAll(async () => {
    cluster = new ImageCluster();
    cluster.load('shop:1');
    await cluster.up();
    await cluster.apply(...createApp('front'), ...createApp('back'), ...createApp('vault'));
    await cluster.waitFor('Ready', 'front', 'back', 'vault');
  });
  afterAll(() => cluster.remove());

  it('runs its own command, whose output kubectl logs shows', async () => {
    await expect.poll(() => cluster.logs('front')).toBe('serving v1');
  });

  it('reaches another app that listens on the same port, and not itself', async () => {
    const { status } = await cluster.getPod('back');
    await expect.poll(() => get('front', 'back')).toBe('back');
    await expect.poll(() => get('back', 'front.default.svc.cluster.local')).toBe('front');
    expect(await get('front', status!.podIP!)).toBe('back');
    expect(await get('front', 'front')).toBe('front');
    expect(await get('front', '127.0.0.1')).toBe('front');
  });

  it("resolves a Service's name with the cluster's DNS", async () => {
    const { spec } = await cluster.api.request('GET', '/api/v1/namespaces/default/services/back');
    expect(
      await cluster.exec('front', 'nslookup -type=a back.default.svc.cluster.local'),
    ).toContain(`Address: ${spec.clusterIP}`);
  });

  it('exchanges datagrams with another app that listens on the same port', async () => {
    const send = () => cluster.exec('front', 'echo hello | netcat -u -w1 back 8080');
    await expect.poll(send).toBe('back');
  });

  it('is subject to NetworkPolicies, and can listen on the port of a blocked peer', async () => {
    await expect.poll(() => get('front', 'vault')).toBe('vault');
    await cluster.apply({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'vault' },
      spec: {
        podSelector: { matchLabels: { app: 'vault' } },
        ingress: [{ from: [{ podSelector: { matchLabels: { app: 'back' } } }] }],
      },
    });
    const attempt = 'timeout 1 wget -qO- vault:8080/name || echo blocked';
    await expect.poll(() => cluster.exec('front', attempt)).toBe('blocked');
    expect(await get('back', 'vault')).toBe('vault');
    // An image's first Pod starts late, just as the shim listens in place of the blocked peer.
    cluster.load('shop:2');
    await cluster.apply(createPod('outsider', { image: 'shop:2' }));
    await expect.poll(() => get('outsider', 'localhost')).toBe('outsider');
  });

  it('passes input and the exit code through kubectl exec', async () => {
    const args = ['exec', '-i', 'front', '--', 'sh', '-c', 'rev; pwd; cat /etc/hostname; exit 3'];
    await expect(cluster.kubectl(args, 'stressed\n')).rejects.toMatchObject({
      exitCode: 3,
      stdout: 'desserts\n/www\nfront',
    });
  });

  it.skipIf(!hasPrograms('script'))('gives kubectl exec -it a terminal', async () => {
    const command = `${cluster.kubectlPath} exec -it front -- sh -c 'test -t 0 && tty; exit 5'`;
    const { stdout, exitCode } = await execa('script', ['-qefc', command, '/dev/null'], {
      env: cluster.kubectlEnv,
      reject: false,
    });
    expect(stdout).toMatch(/\/dev\/pts\/\d+/);
    expect(exitCode).toBe(5);
  });

  it('is probed, and gets its STOPSIGNAL and fresh files when a probe restarts it', async () => {
    const probe = { periodSeconds: 1, timeoutSeconds: 30, failureThreshold: 1 };
    await cluster.apply(
      createPod('probed', {
        startupProbe: { tcpSocket: { port: 8080 }, ...probe, failureThreshold: 60 },
        readinessProbe: { httpGet: { path: '/ready', port: 8080 }, ...probe },
        livenessProbe: { exec: { command: ['test', '!', '-e', '/tmp/broken'] }, ...probe },
      }),
    );
    await cluster.waitFor('Running', 'probed');
    await cluster.exec('probed', 'touch /www/ready');
    await cluster.waitFor('Ready', 'probed');
    await cluster.exec('probed', 'touch /tmp/broken');
    await expect
      .poll(() => cluster.kubectl(['logs', 'probed', '--previous']))
      .toBe('serving v1\nstopped by USR1');
    await expect.poll(() => cluster.exec('probed', 'ls /www')).toBe('name\nversion');
  });

  it('mounts ConfigMaps, subPaths and emptyDirs, also behind its own symlinks', async () => {
    const settings = { name: 'settings' };
    const shared = { name: 'shared', mountPath: '/var/run/shared' };
    const volumeMounts = [
      { ...settings, mountPath: '/etc/shop' },
      { ...settings, mountPath: '/srv/motd', subPath: 'motd' },
      shared,
    ];
    const writer = { name: 'writer', image: 'shop:1', args: ['echo from init >/run/shared/note'] };
    await cluster.apply(
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: settings, data: { motd: 'mounted\n' } },
      createPod(
        'volumes',
        { volumeMounts },
        {
          initContainers: [{ ...writer, volumeMounts: [shared] }],
          volumes: [
            { ...settings, configMap: settings },
            { name: 'shared', emptyDir: {} },
          ],
        },
      ),
    );
    await cluster.waitFor('Ready', 'volumes');
    const files = '/etc/shop/motd /srv/motd /srv/static/new /var/run/shared/note';
    expect(await cluster.exec('volumes', `cat ${files}`)).toBe('mounted\nmounted\nnew\nfrom init');
  });

  it('has no capabilities, even as root', async () => {
    const script = `id -u; awk '/^Cap(Inh|Prm|Eff|Amb)/ { print $2 }' /proc/self/status | uniq`;
    expect(await cluster.exec('front', script)).toBe('0\n0000000000000000');
  });

  it("can't change the store or another container's files", async () => {
    const hashStore = async () => {
      const script = 'find layers -type f -exec sha256sum {} + -printf "%m %p\\n" | sort';
      return (await execa('sh', ['-c', script], { cwd: `${cluster.root}/.course/images` })).stdout;
    };
    const before = await hashStore();
    await cluster.exec(
      'vault',
      'echo changed | tee /srv/motd >>/srv/hard; chmod 777 /srv/setuid; rm /srv/static/new',
    );
    expect(await hashStore()).toBe(before);
    expect(await cluster.exec('back', 'cat /srv/motd /srv/hard /srv/static/new')).toBe(
      'second\nnew\nnew',
    );
    const listRoots = 'for root in /proc/[0-9]*/root; do test -d $root/usr && echo $root; done; :';
    expect(await cluster.exec('vault', listRoots)).toBe('');
  });

  it.skipIf(!hasPrograms('umoci'))('has the files that umoci unpacks', async () => {
    cluster.load('shop:2');
    await cluster.apply(
      createPod('files', { image: 'shop:2' }, { automountServiceAccountToken: false }),
    );
    const run = execa({ cwd: createTempDir('umoci-') });
    await run`tar -xf ${getArchive('shop:2')}`;
    await run`umoci raw unpack --rootless --image .:docker.io/library/shop:2 root`;
    // The cluster drops setuid bits, and lets the owner write to every directory.
    await run`chmod -R ug-s root`;
    await run`find root -type d -exec chmod u+rwx {} +`;
    const { stdout } = await run`root/bin/busybox sh -c ${`cd root; ${listFiles}`}`;
    await cluster.waitFor('Ready', 'files');
    const actual = await cluster.exec('files', `cd /; ${listFiles}`);
    expect(actual).toContain('640 regular file ./srv/motd');
    expect(actual).toBe(stdout);
  });
});
