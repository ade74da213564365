import { expect, it } from 'vitest';
import { findVerb } from '#exercise/apiserver/request-info';

/** Compares the verb; `watch` is null where it is left out. */
function expectVerb(rule: string, [method, name, watch]: [string, string, string?], verb: string) {
  const text = watch ?? null;
  const why = `${rule}: ${method}, name ${JSON.stringify(name)}, watch ${JSON.stringify(text)}`;
  expect(findVerb(method, name, text), why).toBe(verb);
}

/** Rules 4 to 6. */
export function findVerbs(): void {
  it('the method gives the verb', () => {
    expectVerb('rule 4', ['GET', 'web'], 'get');
    expectVerb('rule 4', ['PUT', 'web'], 'update');
    expectVerb('rule 4', ['PATCH', 'web'], 'patch');
    expectVerb('rule 4', ['DELETE', 'web'], 'delete');
    expectVerb('rule 4', ['POST', ''], 'create');
  });

  it('HEAD means the same as GET', () => {
    expectVerb('rule 4', ['HEAD', 'web'], 'get');
    expectVerb('rule 5', ['HEAD', ''], 'list');
  });

  it('other methods have no verb', () => {
    for (const method of ['OPTIONS', 'CONNECT']) {
      expectVerb('rule 4', [method, 'web'], '');
      expectVerb('rule 4', [method, ''], '');
    }
  });

  it('without a name, GET is a list and DELETE is a deletecollection', () => {
    expectVerb('rule 5', ['GET', ''], 'list');
    expectVerb('rule 5', ['DELETE', ''], 'deletecollection');
  });

  it('a create can have a name: kubectl exec creates pods/exec of one Pod', () => {
    expectVerb('rule 4', ['POST', 'web'], 'create');
  });

  it('without a name, PUT and PATCH keep their verbs', () => {
    expectVerb('rule 5', ['PUT', ''], 'update');
    expectVerb('rule 5', ['PATCH', ''], 'patch');
  });

  it('watch makes a watch of a list', () => {
    expectVerb('rule 6', ['GET', '', 'true'], 'watch');
    expectVerb('rule 6', ['GET', '', '1'], 'watch');
    expectVerb('rule 6', ['HEAD', '', 'true'], 'watch');
  });

  it('watch=false and watch=0 mean no', () => {
    expectVerb('rule 6', ['GET', '', 'false'], 'list');
    expectVerb('rule 6', ['GET', '', '0'], 'list');
  });

  it('every other text behind watch= means yes, also an empty one', () => {
    expectVerb('rule 6', ['GET', '', ''], 'watch');
    for (const text of ['yes', 'no', 'f', '00', '2'])
      expectVerb('rule 6', ['GET', '', text], 'watch');
  });

  it('watch changes only a list', () => {
    expectVerb('rule 6', ['GET', 'web', 'true'], 'get');
    expectVerb('rule 6', ['DELETE', '', 'true'], 'deletecollection');
    expectVerb('rule 6', ['POST', '', 'true'], 'create');
    expectVerb('rule 6', ['OPTIONS', '', 'true'], '');
  });
}
