import { expect, it } from 'vitest';
import { findVerb } from '#exercise/apiserver/request-info';

/** Checks the verb that `findVerb` returns. An omitted `watch` is passed as null. */
function expectVerb(rule: string, [method, name, watch]: [string, string, string?], verb: string) {
  expect(findVerb(method, name, watch ?? null), rule).toBe(verb);
}

/** Tests mapping an HTTP method to an API verb (rules 4 to 6). */
export function testVerbs(): void {
  it('maps each method to its verb', () => {
    expectVerb('Rule 4', ['GET', 'web'], 'get');
    expectVerb('Rule 4', ['PUT', 'web'], 'update');
    expectVerb('Rule 4', ['PATCH', 'web'], 'patch');
    expectVerb('Rule 4', ['DELETE', 'web'], 'delete');
    expectVerb('Rule 4', ['POST', ''], 'create');
  });

  it('returns no verb for other methods', () => {
    for (const method of ['OPTIONS', 'CONNECT']) {
      expectVerb('Rule 4', [method, 'web'], '');
      expectVerb('Rule 4', [method, ''], '');
    }
  });

  it("maps GET to list and DELETE to deletecollection if there's no name", () => {
    expectVerb('Rules 5 and 6: The URL has no name and no watch=', ['GET', ''], 'list');
    expectVerb('Rule 5', ['DELETE', ''], 'deletecollection');
  });

  it('treats HEAD like GET', () => {
    expectVerb('Rule 4', ['HEAD', 'web'], 'get');
    expectVerb('Rules 5 and 4', ['HEAD', ''], 'list');
  });

  it("allows a create with a name, as when kubectl exec creates one Pod's pods/exec", () => {
    expectVerb('Rule 4', ['POST', 'web'], 'create');
  });

  it("keeps the verbs of PUT and PATCH if there's no name", () => {
    expectVerb('Rule 5', ['PUT', ''], 'update');
    expectVerb('Rule 5', ['PATCH', ''], 'patch');
  });

  it('turns a list into a watch if watch is set', () => {
    expectVerb('Rule 6', ['GET', '', 'true'], 'watch');
    expectVerb('Rule 6', ['GET', '', '1'], 'watch');
    expectVerb('Rule 6', ['HEAD', '', 'true'], 'watch');
  });

  it('treats watch=false and watch=0 as off', () => {
    expectVerb('Rule 6', ['GET', '', 'false'], 'list');
    expectVerb('Rule 6', ['GET', '', '0'], 'list');
  });

  it('treats any other value of watch= as on, even an empty one', () => {
    expectVerb('Rule 6: The URL has watch= with an empty value', ['GET', '', ''], 'watch');
    for (const text of ['yes', 'no', 'f', '00', '2'])
      expectVerb('Rule 6', ['GET', '', text], 'watch');
  });

  it('ignores watch for anything but a list', () => {
    expectVerb('Rule 6', ['GET', 'web', 'true'], 'get');
    expectVerb('Rule 6', ['DELETE', '', 'true'], 'deletecollection');
    expectVerb('Rule 6', ['POST', '', 'true'], 'create');
    expectVerb('Rule 6', ['OPTIONS', '', 'true'], '');
  });
}
