import { expect, it } from 'vitest';
import { isOwn } from '#exercise/addons/ingress-router';
import { classes, ingress } from '../objects.ts';

/** Checks which Ingresses are for this router. */
export function checkOwnIngresses(): void {
  it('the class of the Ingress names the router (rule 10)', () => {
    expect(isOwn(ingress('shop', [], { className: 'public' }), classes)).toBe(true);
    expect(
      isOwn(ingress('shop', [], { className: 'office' }), classes),
      'The class names another router',
    ).toBe(false);
  });

  it('the order of the classes does not matter (rule 10)', () => {
    const order = classes.toReversed();
    expect(isOwn(ingress('shop', [], { className: 'public' }), order)).toBe(true);
    expect(isOwn(ingress('shop', [], { className: 'office' }), order)).toBe(false);
  });

  it('several classes can name your router (rule 10)', () => {
    const more = [...classes, { ...classes[0], metadata: { name: 'partners' } }];
    for (const className of ['public', 'partners'])
      expect(
        isOwn(ingress('shop', [], { className }), more),
        `The Ingress names the class ${className}. Your router has the classes public and partners`,
      ).toBe(true);
    expect(isOwn(ingress('shop', [], { className: 'office' }), more)).toBe(false);
  });

  it('if the class is missing, the Ingress is not yours (rule 10)', () => {
    expect(isOwn(ingress('shop', [], { className: 'secret' }), classes)).toBe(false);
    expect(isOwn(ingress('shop', [], { className: 'public' }), []), 'There is no class').toBe(
      false,
    );
    expect(
      isOwn(ingress('shop', [], { className: 'public' }), [{ metadata: { name: 'public' } }]),
      'The class names no router',
    ).toBe(false);
    expect(
      isOwn(ingress('shop', [], { className: 'course.example/router' }), classes),
      'This is the name of the router, not that of a class',
    ).toBe(false);
  });

  it('an Ingress that names no class is not yours (rule 10)', () => {
    const shop = ingress('shop', [], { className: '' });
    expect(isOwn(shop, classes)).toBe(false);
    expect(isOwn(shop, classes.slice(0, 1)), 'The only class names your router').toBe(false);
    expect(isOwn({ metadata: { name: 'shop' } }, classes), 'The Ingress has no spec').toBe(false);
  });

  it('names that begin alike are different names (rule 10)', () => {
    const controller = 'course.example/router-for-tests';
    const more = [{ metadata: { name: 'public2' }, spec: { controller } }, ...classes];
    const isOwnOf = (className: string) => isOwn(ingress('shop', [], { className }), more);
    expect(isOwnOf('public'), 'The class public names your router').toBe(true);
    expect(isOwnOf('public2'), `The class public2 names ${controller}`).toBe(false);
    expect(isOwnOf('publi'), 'There is no class publi').toBe(false);
  });

  it('a class can have any name (rule 10)', () => {
    const shop = ingress('shop', [], { className: 'constructor' });
    expect(isOwn(shop, classes), 'There is no such class').toBe(false);
    expect(isOwn(shop, [{ ...classes[0], metadata: { name: 'constructor' } }])).toBe(true);
  });
}
