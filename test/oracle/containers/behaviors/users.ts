import { attempt, type Behavior, sh } from '../behavior.ts';

const chown = attempt('touch /tmp/x; chown 1000 /tmp/x');
const switchUser = attempt('su app -c true');
const printNoNewPrivileges = ['grep', 'NoNewPrivs', '/proc/self/status'];

/** What a container's user and capabilities allow. */
export const userBehaviors: readonly Behavior[] = [
  {
    title: 'root can change owners and switch users',
    main: { command: sh(`${chown}; ${switchUser}`) },
    expected: 'allowed allowed [0]',
  },
  {
    title: 'root can do neither after dropping all capabilities',
    main: {
      securityContext: { capabilities: { drop: ['ALL'] } },
      command: sh(`${chown}; ${switchUser}`),
    },
    expected: 'denied denied [0]',
  },
  {
    title: 'dropping CHOWN only stops root from changing owners',
    main: {
      securityContext: { capabilities: { drop: ['CHOWN'] } },
      command: sh(`${chown}; ${switchUser}`),
    },
    expected: 'denied allowed [0]',
  },
  {
    title: 'dropping SETUID only stops root from switching users',
    main: {
      securityContext: { capabilities: { drop: ['SETUID'] } },
      command: sh(`${chown}; ${switchUser}`),
    },
    expected: 'allowed denied [0]',
  },
  {
    title: 'a capability can be added back after dropping all',
    main: {
      securityContext: { capabilities: { drop: ['ALL'], add: ['CHOWN'] } },
      command: sh(`${chown}; ${switchUser}`),
    },
    expected: 'allowed denied [0]',
  },
  {
    title: "other users can't change owners",
    main: { image: 'app:1', command: sh(attempt('touch /tmp/x; chown 0 /tmp/x')) },
    expected: 'denied [0]',
  },
  {
    title: "other users can't write to root's files",
    main: { image: 'app:1', command: sh(attempt('touch /etc/x')) },
    expected: 'denied [0]',
    difference: { answer: 'allowed [0]', limit: "File owners aren't enforced" },
  },
  {
    title: 'root can write to a read-only file',
    main: { command: sh(attempt('touch /tmp/x; chmod 444 /tmp/x; echo >/tmp/x')) },
    expected: 'allowed [0]',
    difference: { answer: 'denied [0]', limit: "Even root can't write to a read-only file" },
  },
  {
    title: 'su changes the user',
    main: { command: sh('su app -c "id -u"') },
    expected: '1000 [0]',
    difference: { answer: '0 [0]', limit: "A container can't change its user" },
  },
  {
    title: 'a user without an account has group 0 and / as its home',
    main: { securityContext: { runAsUser: 4321 }, command: sh('id -u; id -g; echo $HOME') },
    expected: '4321 0 / [0]',
  },
  {
    title: "runAsGroup overrides the user's group",
    main: { securityContext: { runAsUser: 1000, runAsGroup: 3000 }, command: sh('id -u; id -g') },
    expected: '1000 3000 [0]',
  },
  {
    title: 'a program may gain privileges by default',
    main: { command: printNoNewPrivileges },
    expected: 'NoNewPrivs: 0 [0]',
    difference: {
      answer: 'NoNewPrivs: 1 [0]',
      limit: '`allowPrivilegeEscalation` is always false',
    },
  },
  {
    title: 'allowPrivilegeEscalation can forbid gaining privileges',
    main: { securityContext: { allowPrivilegeEscalation: false }, command: printNoNewPrivileges },
    expected: 'NoNewPrivs: 1 [0]',
  },
];
