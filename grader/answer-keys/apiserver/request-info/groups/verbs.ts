import { expect, it } from 'vitest';
import { findVerb } from '#exercise/apiserver/request-info';

/** Checks the verb that `findVerb` returns. An omitted `watch` is passed as null. */
function expectVerb(rule: string, [method, name, watch]: [string, string, string?], verb: string) {
  const text = watch ?? null;
  const message = `${rule}: ${method}, name ${JSON.stringify(name)}, watch ${JSON.stringify(text)}`;
  expect(findVerb(method, name, text), message).toBe(verb);
}

/** Tests mapping an HTTP method to an API verb (rules 4 to 6). */
export function testVerbs(): void {
  it('maps each method to its verb', () => {
    expectVerb('rule 4', ['GET', 'web'], 'get');
    expectVerb('rule 4', ['PUT', 'web'], 'update');
    expectVerb('rule 4', ['PATCH', 'web'], 'patch');
    expectVerb('rule 4', ['DELETE', 'web'], 'delete');
    expectVerb('rule 4', ['POST', ''], 'create');
  });

  it('treats HEAD like GET', () => {
    expectVerb('rule 4', ['HEAD', 'web'], 'get');
    expectVerb('rule 5', ['HEAD', ''], 'list');
  });

  it('returns no verb for other methods', () => {
    for (const method of ['OPTIONS', 'CONNECT']) {
      expectVerb('rule 4', [method, 'web'], '');
      expectVerb('rule 4', [method, ''], '');
    }
  });

  it("maps GET to list and DELETE to deletecollection if there's no name", () => {
    expectVerb('rule 5', ['GET', ''], 'list');
    expectVerb('rule 5', ['DELETE', ''], 'deletecollection');
  });

  it("allows a create with a name, as when kubectl exec creates one Pod's pods/exec", () => {
    expectVerb('rule 4', ['POST', 'web'], 'create');
  });

  it("keeps the verbs of PUT and PATCH if there's no name", () => {
    expectVerb('rule 5', ['PUT', ''], 'update');
    expectVerb('rule 5', ['PATCH', ''], 'patch');
  });

  it('turns a list into a watch if watch is set', () => {
    expectVerb('rule 6', ['GET', '', 'true'], 'watch');
    expectVerb('rule 6', ['GET', '', '1'], 'watch');
    expectVerb('rule 6', ['HEAD', '', 'true'], 'watch');
  });

  it('treats watch=false and watch=0 as off', () => {
    expectVerb('rule 6', ['GET', '', 'false'], 'list');
    expectVerb('rule 6', ['GET', '', '0'], 'list');
  });

  it('treats any other value of watch= as on, even an empty one', () => {
    expectVerb('rule 6', ['GET', '', ''], 'watch');
    for (const text of ['yes', 'no', 'f', '00', '2'])
      expectVerb('rule 6', ['GET', '', text], 'watch');
  });

  it('ignores watch for anything but a list', () => {
    expectVerb('rule 6', ['GET', 'web', 'true'], 'get');
    expectVerb('rule 6', ['DELETE', '', 'true'], 'deletecollection');
    expectVerb('rule 6', ['POST', '', 'true'], 'create');
    expectVerb('rule 6', ['OPTIONS', '', 'true'], '');
  });
}
