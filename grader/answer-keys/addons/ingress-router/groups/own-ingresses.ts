import { expect, it } from 'vitest';
import { isOwn } from '#exercise/addons/ingress-router';
import { classes, ingress } from '../objects.ts';

/** Checks which Ingresses are for this router. */
export function checkOwnIngresses(): void {
  it('accepts an Ingress only if its class names your router (rule 10)', () => {
    expect(isOwn(ingress('shop', [], { className: 'public' }), classes)).toBe(true);
    expect(
      isOwn(ingress('shop', [], { className: 'office' }), classes),
      'The class names another router',
    ).toBe(false);
  });

  it('ignores the order of the classes (rule 10)', () => {
    const order = classes.toReversed();
    expect(isOwn(ingress('shop', [], { className: 'public' }), order)).toBe(true);
    expect(isOwn(ingress('shop', [], { className: 'office' }), order)).toBe(false);
  });

  it('allows several classes to name your router (rule 10)', () => {
    const more = [...classes, { ...classes[0], metadata: { name: 'partners' } }];
    for (const className of ['public', 'partners'])
      expect(
        isOwn(ingress('shop', [], { className }), more),
        `The Ingress names the class ${className}. Your router has the classes public and partners`,
      ).toBe(true);
    expect(isOwn(ingress('shop', [], { className: 'office' }), more)).toBe(false);
  });

  it('ignores an Ingress whose class is missing (rule 10)', () => {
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
      "This is the router's name, not a class name",
    ).toBe(false);
  });

  it('ignores an Ingress that names no class (rule 10)', () => {
    const shop = ingress('shop', [], { className: '' });
    expect(isOwn(shop, classes)).toBe(false);
    expect(isOwn(shop, classes.slice(0, 1)), 'The only class names your router').toBe(false);
    expect(isOwn({ metadata: { name: 'shop' } }, classes), 'The Ingress has no spec').toBe(false);
  });

  it('distinguishes names that share a prefix (rule 10)', () => {
    const controller = 'course.example/router-for-tests';
    const more = [{ metadata: { name: 'public2' }, spec: { controller } }, ...classes];
    const isOwnOf = (className: string) => isOwn(ingress('shop', [], { className }), more);
    expect(isOwnOf('public'), 'The class public names your router').toBe(true);
    expect(isOwnOf('public2'), `The class public2 names ${controller}`).toBe(false);
    expect(isOwnOf('publi'), 'There is no class publi').toBe(false);
  });

  it('allows a class to have any name (rule 10)', () => {
    const shop = ingress('shop', [], { className: 'constructor' });
    expect(isOwn(shop, classes), 'There is no such class').toBe(false);
    expect(isOwn(shop, [{ ...classes[0], metadata: { name: 'constructor' } }])).toBe(true);
  });
}
