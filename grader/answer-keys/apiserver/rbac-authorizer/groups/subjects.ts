import type { Subject, User } from 'course/kit';
import { expect, it } from 'vitest';
import { subjectMatches } from '#exercise/apiserver/rbac-authorizer';
import { namesLike } from '#lifelike';
import { batch, copyBack } from '#suite';
import { ann, subject, user } from '../objects.ts';

/** A subject and a user that it must not match. */
type Mismatch = [why: string, subject: Subject, user: User];

/**
 * Checks all the cases in one batch. A failing case is repeated on its own, so the failure message
 * shows only that call.
 */
function expectMismatches(bindingNamespace: string, mismatches: readonly Mismatch[]): void {
  const outcomes = batch(
    subjectMatches,
    mismatches.map(([, candidate, caller]) => [candidate, caller, bindingNamespace]),
  );
  for (const [i, [why, candidate, caller]] of mismatches.entries()) {
    const outcome = outcomes[i]!;
    if ('value' in outcome && outcome.value === false) continue;
    expect(subjectMatches(candidate, caller, bindingNamespace), why).toBe(false);
    expect(outcome, why).toEqual({ value: false });
  }
}

/**
 * Tests `subjectMatches(subject, user, bindingNamespace)`, where the namespace is '' for a
 * ClusterRoleBinding (rules 6 and 7 in the exercise's brief.md). `user` takes a name and groups,
 * and `ann` is in the group `devs`.
 */
export function testSubjects(): void {
  it('matches a User by name', () => {
    const matches = (text: string) => subjectMatches(subject(text), ann, '');
    expect(matches('User ann'), 'rule 6: User ann').toBe(true);
    expect(matches('User bob'), 'rule 6: User bob').toBe(false);
    expect(matches('User devs'), 'rule 6: User devs, which is a group').toBe(false);
    expect(matches('User Ann'), 'rule 6: names are case-sensitive').toBe(false);
  });

  it('matches a Group if the user is in it', () => {
    const caller = user('ann', 'devs', 'ops');
    const matches = (text: string) => subjectMatches(subject(text), caller, '');
    expect(matches('Group ops'), 'rule 6: Group ops').toBe(true);
    expect(matches('Group qa'), 'rule 6: Group qa').toBe(false);
    expect(matches('Group ann'), 'rule 6: Group ann, which is a user').toBe(false);
    expect(subjectMatches(subject('Group ops'), user('bob'), ''), 'rule 6: no groups').toBe(false);
  });

  it("doesn't confuse similar names", () => {
    const [, ...similarNames] = namesLike('ops');
    const names = [
      ...similarNames,
      'Ops',
      'devops',
      'ops:guests',
      'ops@example.com',
      'constructor',
    ];
    expectMismatches(
      '',
      names.flatMap((name): Mismatch[] => [
        [`rule 6: Group ops, for a user in ${name}`, subject('Group ops'), user('bob', name)],
        [`rule 6: User ops, for the user ${name}`, subject('User ops'), user(name, 'ops')],
      ]),
    );
  });

  it('uses only the name and groups that the user actually has', () => {
    const builder = { ...user('system:serviceaccount:ci:builder', 'devs'), uid: '1000' };
    const systemGroups = ['masters', 'authenticated', 'serviceaccounts', 'serviceaccounts:ci'];
    const groups = ['constructor', ...systemGroups.map((name) => `system:${name}`)];
    const texts = [...groups.map((name) => `Group ${name}`), 'User builder', 'User 1000'];
    expectMismatches(
      'ci',
      texts.map((text) => [`rule 6: ${text}`, subject(text), builder]),
    );
  });

  it('matches a User on its name alone', () => {
    const name = 'system:serviceaccount:ci:builder';
    const isMatch = subjectMatches(subject(`User ${name}`), user(name), 'dev');
    expect(isMatch, "rule 6: a service account's full username").toBe(true);
    const withNamespace = { ...subject('User ann'), namespace: 'prod' };
    expect(subjectMatches(withNamespace, ann, 'dev'), 'rule 6: a User with a namespace').toBe(true);
  });

  it('treats * as an ordinary name', () => {
    expect(subjectMatches(subject('User *'), ann, ''), 'rule 6: User *').toBe(false);
    expect(subjectMatches(subject('Group *'), ann, ''), 'rule 6: Group *').toBe(false);
    expect(subjectMatches(subject('User *'), user('*'), ''), 'rule 6: a user named *').toBe(true);
  });

  it("ignores a subject's API group", () => {
    const candidate = { kind: 'User', name: 'ann', apiGroup: 'example.com' };
    expect(subjectMatches(candidate, ann, ''), 'rule 6: apiGroup').toBe(true);
  });

  it('matches a ServiceAccount to its username', () => {
    const builder = user('system:serviceaccount:ci:builder', 'system:serviceaccounts:ci');
    const matches = (text: string) => subjectMatches(subject(text), builder, 'dev');
    expect(matches('ServiceAccount ci/builder'), 'rule 7: ci/builder').toBe(true);
    expect(matches('ServiceAccount qa/builder'), 'rule 7: qa/builder').toBe(false);
    expect(matches('ServiceAccount ci/default'), 'rule 7: ci/default').toBe(false);
    const matchesPlainUser = subjectMatches(subject('ServiceAccount ci/ann'), ann, 'dev');
    expect(matchesPlainUser, "rule 7: a user named ann isn't the service account ci/ann").toBe(
      false,
    );
  });

  it("compares a service account's whole username", () => {
    const long = ['my-ci:builder', 'ci:builder2', 'ci:builder:x', 'x:ci:builder', 'ci2:builder'];
    const names = [...long.map((each) => `system:serviceaccount:${each}`), 'ci:builder', 'builder'];
    const builder = subject('ServiceAccount ci/builder');
    expectMismatches('ci', [
      ...names.map(
        (name): Mismatch => [`rule 7: ci/builder, for the user ${name}`, builder, user(name)],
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
    const input = subject('ServiceAccount ci/builder');
    expect(subjectMatches(input, builder, ''), 'rule 7: its own namespace').toBe(true);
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
    const input = [subject('ServiceAccount builder'), user('ann', 'b', 'a'), 'ci'];
    expect(copyBack(subjectMatches, ...input).args, 'rule 7').toEqual(structuredClone(input));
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
