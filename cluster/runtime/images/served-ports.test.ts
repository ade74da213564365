import { expect, it } from 'vitest';
import { listWildcardPorts } from './served-ports.ts';

it.each([
  ['nginx', {}, []],
  ['nginx:alpine', { args: ['curl', 'web'] }, []],
  ['nginx', { command: ['sh', '-c', 'echo hi >index.html; nginx'] }, []],
  ['nginx', { command: ['nc', '-lp', '81'], ports: [{ containerPort: 81 }] }, [81]],
  ['redis', {}, [6379]],
  ['redis', { args: ['--appendonly', 'yes'] }, [6379]],
  ['redis', { args: ['/etc/redis.conf'] }, [6379]],
  ['redis', { command: ['sh', '-c', 'sleep 1 && exec /usr/bin/redis-server'] }, [6379]],
  ['redis', { args: ['redis-cli', '-h', 'redis-server'] }, []],
  ['redis', { args: ['--replicaof', 'leader', '6379'], ports: [{ containerPort: 6379 }] }, []],
  ['gb-redis-follower', {}, []],
  ['valkey', { args: ['valkey-server'] }, [6379]],
  ['mariadb', { args: ['mariadbd'] }, [3306]],
  ['postgres', { args: ['postgres', '-c', 'fsync=off'] }, [5432]],
  ['postgres', { command: ['sh', '-c', 'psql -h postgres -U postgres'] }, []],
  ['mysql', { command: ['sleep', '600'] }, []],
])('a container of %s with %j holds the ports %j', (image, fields, ports) => {
  expect(listWildcardPorts({ name: 'main', image, ...fields })).toEqual(ports);
});
