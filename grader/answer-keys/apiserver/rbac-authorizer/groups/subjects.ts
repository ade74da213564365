import type { Subject, User } from 'course/kit';
import { expect, it } from 'vitest';
import { subjectMatches } from '#exercise/apiserver/rbac-authorizer';
import { namesLike } from '#lifelike';
import { batch, copyBack } from '#suite';
import { ann, subject, user } from '../objects.ts';

/** A subject, and a user who is not meant by it. */
type Stranger = [why: string, subject: Subject, user: User];

/** Asks about all of them together. One that goes wrong is asked alone, so that a learner reads one small case. */
function expectStrangers(bindingNamespace: string, strangers: readonly Stranger[]): void {
  const answers = batch(
    subjectMatches,
    strangers.map(([, named, who]) => [named, who, bindingNamespace]),
  );
  for (const [i, [why, named, who]] of strangers.entries()) {
    const answer = answers[i]!;
    if ('value' in answer && answer.value === false) continue;
    expect(subjectMatches(named, who, bindingNamespace), why).toBe(false);
    expect(answer, why).toEqual({ value: false });
  }
}

/** Rules 6 and 7. */
export function subjects(): void {
  it('matches a User by name', () => {
    const meant = (text: string) => subjectMatches(subject(text), ann, '');
    expect(meant('User ann'), 'rule 6: User ann').toBe(true);
    expect(meant('User bob'), 'rule 6: User bob').toBe(false);
    expect(meant('User devs'), 'rule 6: User devs, which is a group').toBe(false);
    expect(meant('User Ann'), 'rule 6: names are case-sensitive').toBe(false);
  });

  it('matches a Group if the user is in it', () => {
    const who = user('ann', 'devs', 'ops');
    const meant = (text: string) => subjectMatches(subject(text), who, '');
    expect(meant('Group ops'), 'rule 6: Group ops').toBe(true);
    expect(meant('Group qa'), 'rule 6: Group qa').toBe(false);
    expect(meant('Group ann'), 'rule 6: Group ann, which is a user').toBe(false);
    expect(subjectMatches(subject('Group ops'), user('bob'), ''), 'rule 6: no groups').toBe(false);
  });

  it("doesn't confuse similar names", () => {
    const [, ...like] = namesLike('ops');
    const names = [...like, 'Ops', 'devops', 'ops:guests', 'ops@example.com', 'constructor'];
    expectStrangers(
      '',
      names.flatMap((name): Stranger[] => [
        [`rule 6: Group ops, for a user in ${name}`, subject('Group ops'), user('bob', name)],
        [`rule 6: User ops, for the user ${name}`, subject('User ops'), user(name, 'ops')],
      ]),
    );
  });

  it('uses only the name and groups that the user actually has', () => {
    const builder = { ...user('system:serviceaccount:ci:builder', 'devs'), uid: '1000' };
    const ofSystem = ['masters', 'authenticated', 'serviceaccounts', 'serviceaccounts:ci'];
    const groups = ['constructor', ...ofSystem.map((name) => `system:${name}`)];
    const texts = [...groups.map((name) => `Group ${name}`), 'User builder', 'User 1000'];
    expectStrangers(
      'ci',
      texts.map((text) => [`rule 6: ${text}`, subject(text), builder]),
    );
  });

  it('matches a User on its name alone', () => {
    const name = 'system:serviceaccount:ci:builder';
    const isMeant = subjectMatches(subject(`User ${name}`), user(name), 'dev');
    expect(isMeant, "rule 6: a service account's full username").toBe(true);
    const elsewhere = { ...subject('User ann'), namespace: 'prod' };
    expect(subjectMatches(elsewhere, ann, 'dev'), 'rule 6: a User with a namespace').toBe(true);
  });

  it('treats * as an ordinary name', () => {
    expect(subjectMatches(subject('User *'), ann, ''), 'rule 6: User *').toBe(false);
    expect(subjectMatches(subject('Group *'), ann, ''), 'rule 6: Group *').toBe(false);
    expect(subjectMatches(subject('User *'), user('*'), ''), 'rule 6: a user named *').toBe(true);
  });

  it("ignores a subject's API group", () => {
    const named = { kind: 'User', name: 'ann', apiGroup: 'example.com' };
    expect(subjectMatches(named, ann, ''), 'rule 6: apiGroup').toBe(true);
  });

  it('matches a ServiceAccount to its username', () => {
    const builder = user('system:serviceaccount:ci:builder', 'system:serviceaccounts:ci');
    const meant = (text: string) => subjectMatches(subject(text), builder, 'dev');
    expect(meant('ServiceAccount ci/builder'), 'rule 7: ci/builder').toBe(true);
    expect(meant('ServiceAccount qa/builder'), 'rule 7: qa/builder').toBe(false);
    expect(meant('ServiceAccount ci/default'), 'rule 7: ci/default').toBe(false);
    const plain = subjectMatches(subject('ServiceAccount ci/ann'), ann, 'dev');
    expect(plain, "rule 7: a user named ann isn't the service account ci/ann").toBe(false);
  });

  it("compares a service account's whole username", () => {
    const long = ['my-ci:builder', 'ci:builder2', 'ci:builder:x', 'x:ci:builder', 'ci2:builder'];
    const names = [...long.map((each) => `system:serviceaccount:${each}`), 'ci:builder', 'builder'];
    const builder = subject('ServiceAccount ci/builder');
    expectStrangers('ci', [
      ...names.map(
        (name): Stranger => [`rule 7: ci/builder, for the user ${name}`, builder, user(name)],
      ),
      [
        "rule 7: a dot isn't a wildcard",
        subject('ServiceAccount ci/web.app'),
        user('system:serviceaccount:ci:web-app'),
      ],
    ]);
  });

  it("uses the binding's namespace for a ServiceAccount that has none", () => {
    const builder = user('system:serviceaccount:ci:builder');
    const local = subject('ServiceAccount builder');
    expect(subjectMatches(local, builder, 'ci'), 'rule 7: binding in ci').toBe(true);
    expect(subjectMatches(local, builder, 'dev'), 'rule 7: binding in dev').toBe(false);
    const empty = { ...local, namespace: '' };
    expect(subjectMatches(empty, builder, 'ci'), "rule 7: namespace ''").toBe(true);
    const given = subject('ServiceAccount ci/builder');
    expect(subjectMatches(given, builder, ''), 'rule 7: its own namespace').toBe(true);
  });

  it('matches nobody for a ServiceAccount if neither namespace is set', () => {
    const local = subject('ServiceAccount builder');
    for (const name of ['system:serviceaccount::builder', 'system:serviceaccount:default:builder'])
      expect(subjectMatches(local, user(name), ''), `rule 7: no namespace, ${name}`).toBe(false);
  });

  it("treats a service account's groups as ordinary groups", () => {
    const builder = user('system:serviceaccount:ci:builder', 'system:serviceaccounts:ci');
    const group = subject('Group system:serviceaccounts:ci');
    expect(subjectMatches(group, builder, ''), 'rule 6: a Group').toBe(true);
    const asAccount = subject('ServiceAccount ci/system:serviceaccounts:ci');
    expect(subjectMatches(asAccount, builder, ''), 'rule 7: not by its groups').toBe(false);
  });

  it("doesn't modify the subject or the user", () => {
    const given = [subject('ServiceAccount builder'), user('ann', 'b', 'a'), 'ci'];
    expect(copyBack(subjectMatches, ...given).args, 'rule 7').toEqual(structuredClone(given));
  });

  it('matches nobody for any other kind of subject', () => {
    expect(subjectMatches(subject('user ann'), ann, ''), 'rule 6: user').toBe(false);
    expect(subjectMatches(subject('Robot ann'), ann, ''), 'rule 6: Robot').toBe(false);
    expect(subjectMatches(subject('Robot ann'), ann, 'dev'), 'rule 6: Robot, in dev').toBe(false);
    const builder = user('system:serviceaccount:ci:builder');
    const robot = subjectMatches(subject('Robot builder'), builder, 'ci');
    expect(robot, 'rule 6: Robot builder, for a service account').toBe(false);
  });
}
