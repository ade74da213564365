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
    expect(outcome, `${why}. Compared: the outcome of an earlier, identical call`).toEqual({
      value: false,
    });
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
    expect(matches('User ann'), 'Rule 6').toBe(true);
    expect(matches('User bob'), 'Rule 6').toBe(false);
    expect(matches('User devs'), "Rule 6: The subject is a User, but devs is ann's group").toBe(
      false,
    );
    expect(matches('User Ann'), 'Rule 6: Names are case-sensitive').toBe(false);
  });

  it('matches a Group if the user is in it', () => {
    const caller = user('ann', 'devs', 'ops');
    const matches = (text: string) => subjectMatches(subject(text), caller, '');
    expect(matches('Group ops'), 'Rule 6').toBe(true);
    expect(matches('Group qa'), 'Rule 6').toBe(false);
    expect(matches('Group ann'), "Rule 6: The subject is a Group, but ann is the user's name").toBe(
      false,
    );
    expect(subjectMatches(subject('Group ops'), user('bob'), ''), 'Rule 6').toBe(false);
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
        [`Rule 6: The group ${name} isn't ops`, subject('Group ops'), user('bob', name)],
        [`Rule 6: The username ${name} isn't ops`, subject('User ops'), user(name, 'ops')],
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
      texts.map((text) => ['Rule 6', subject(text), builder]),
    );
  });

  it('matches a User on its name alone', () => {
    const name = 'system:serviceaccount:ci:builder';
    const isMatch = subjectMatches(subject(`User ${name}`), user(name), 'dev');
    expect(isMatch, 'Rule 6').toBe(true);
    const withNamespace = { ...subject('User ann'), namespace: 'prod' };
    expect(
      subjectMatches(withNamespace, ann, 'dev'),
      "Rule 6: A User's namespace doesn't matter",
    ).toBe(true);
  });

  it('treats * as an ordinary name', () => {
    expect(subjectMatches(subject('User *'), ann, ''), 'Rule 6').toBe(false);
    expect(subjectMatches(subject('Group *'), ann, ''), 'Rule 6').toBe(false);
    expect(subjectMatches(subject('User *'), user('*'), ''), 'Rule 6').toBe(true);
  });

  it("ignores a subject's API group", () => {
    const candidate = { kind: 'User', name: 'ann', apiGroup: 'example.com' };
    expect(subjectMatches(candidate, ann, ''), 'Rule 6').toBe(true);
  });

  it('matches a ServiceAccount to its username', () => {
    const builder = user('system:serviceaccount:ci:builder', 'system:serviceaccounts:ci');
    const matches = (text: string) => subjectMatches(subject(text), builder, 'dev');
    expect(
      matches('ServiceAccount ci/builder'),
      "Rule 7: The subject has its own namespace, `ci`, so bindingNamespace (`dev`) isn't used. The subject is system:serviceaccount:ci:builder",
    ).toBe(true);
    expect(
      matches('ServiceAccount qa/builder'),
      'Rule 7: The subject is system:serviceaccount:qa:builder',
    ).toBe(false);
    expect(
      matches('ServiceAccount ci/default'),
      'Rule 7: The subject is system:serviceaccount:ci:default',
    ).toBe(false);
    const matchesPlainUser = subjectMatches(subject('ServiceAccount ci/ann'), ann, 'dev');
    expect(matchesPlainUser, 'Rule 7: The subject is system:serviceaccount:ci:ann').toBe(false);
  });

  it("compares a service account's whole username", () => {
    const long = ['my-ci:builder', 'ci:builder2', 'ci:builder:x', 'x:ci:builder', 'ci2:builder'];
    const names = [...long.map((each) => `system:serviceaccount:${each}`), 'ci:builder', 'builder'];
    const builder = subject('ServiceAccount ci/builder');
    expectMismatches('ci', [
      ...names.map(
        (name): Mismatch => [
          'Rule 7: The subject is system:serviceaccount:ci:builder',
          builder,
          user(name),
        ],
      ),
      [
        "Rule 7: web.app isn't web-app",
        subject('ServiceAccount ci/web.app'),
        user('system:serviceaccount:ci:web-app'),
      ],
    ]);
  });

  it("uses the binding's namespace for a ServiceAccount that has none", () => {
    const builder = user('system:serviceaccount:ci:builder');
    const local = subject('ServiceAccount builder');
    expect(subjectMatches(local, builder, 'ci'), 'Rule 7: The binding is in ci').toBe(true);
    expect(subjectMatches(local, builder, 'dev'), 'Rule 7: The binding is in dev').toBe(false);
    const empty = { ...local, namespace: '' };
    expect(
      subjectMatches(empty, builder, 'ci'),
      "Rule 7: The subject's namespace is empty, and the binding is in ci",
    ).toBe(true);
    const input = subject('ServiceAccount ci/builder');
    expect(subjectMatches(input, builder, ''), 'Rule 7: The subject has its own namespace').toBe(
      true,
    );
  });

  it('matches nobody for a ServiceAccount if neither namespace is set', () => {
    const local = subject('ServiceAccount builder');
    for (const name of ['system:serviceaccount::builder', 'system:serviceaccount:default:builder'])
      expect(subjectMatches(local, user(name), ''), 'Rule 7').toBe(false);
  });

  it("treats a service account's groups as ordinary groups", () => {
    const builder = user('system:serviceaccount:ci:builder', 'system:serviceaccounts:ci');
    const group = subject('Group system:serviceaccounts:ci');
    expect(subjectMatches(group, builder, ''), 'Rule 6').toBe(true);
    const asAccount = subject('ServiceAccount ci/system:serviceaccounts:ci');
    expect(
      subjectMatches(asAccount, builder, ''),
      'Rule 7: Only the username counts, not the groups',
    ).toBe(false);
  });

  it("doesn't modify the subject or the user", () => {
    const input = [subject('ServiceAccount builder'), user('ann', 'b', 'a'), 'ci'];
    expect(
      copyBack(subjectMatches, ...input).args,
      'Compared: the arguments after the call',
    ).toEqual(structuredClone(input));
  });

  it('matches nobody for any other kind of subject', () => {
    expect(subjectMatches(subject('user ann'), ann, ''), "Rule 6: The kind user isn't User").toBe(
      false,
    );
    expect(subjectMatches(subject('Robot ann'), ann, ''), 'Rule 6').toBe(false);
    expect(subjectMatches(subject('Robot ann'), ann, 'dev'), 'Rule 6').toBe(false);
    const builder = user('system:serviceaccount:ci:builder');
    const robot = subjectMatches(subject('Robot builder'), builder, 'ci');
    expect(robot, 'Rule 6').toBe(false);
  });
}
