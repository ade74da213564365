import { expect, it } from 'vitest';
import { isOwn } from '#exercise/addons/ingress-router';
import { classes, ingress } from '../objects.ts';

/** Tests which Ingresses belong to the learner's router. */
export function testOwnIngresses(): void {
  it('accepts an Ingress only if its class names your router (rule 10)', () => {
    expect(
      isOwn(ingress('shop', [], { className: 'public' }), classes),
      'The class public names your router',
    ).toBe(true);
    expect(
      isOwn(ingress('shop', [], { className: 'office' }), classes),
      'The class office names another router',
    ).toBe(false);
  });

  it('ignores the order of the classes (rule 10)', () => {
    const reversed = classes.toReversed();
    expect(
      isOwn(ingress('shop', [], { className: 'public' }), reversed),
      'The class public names your router',
    ).toBe(true);
    expect(
      isOwn(ingress('shop', [], { className: 'office' }), reversed),
      'The class office names another router',
    ).toBe(false);
  });

  it('allows several classes to name your router (rule 10)', () => {
    const allClasses = [...classes, { ...classes[0], metadata: { name: 'partners' } }];
    for (const className of ['public', 'partners'])
      expect(
        isOwn(ingress('shop', [], { className }), allClasses),
        `The Ingress names the class ${className}. Your router has the classes public and partners`,
      ).toBe(true);
    expect(isOwn(ingress('shop', [], { className: 'office' }), allClasses)).toBe(false);
  });

  it('ignores an Ingress whose class is missing (rule 10)', () => {
    expect(
      isOwn(ingress('shop', [], { className: 'secret' }), classes),
      'There is no class named secret',
    ).toBe(false);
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
    expect(isOwn(shop, classes), 'The Ingress has no ingressClassName').toBe(false);
    expect(
      isOwn(shop, classes.slice(0, 1)),
      "The only class is yours, but the Ingress doesn't name it",
    ).toBe(false);
    expect(isOwn({ metadata: { name: 'shop' } }, classes), 'The Ingress has no spec').toBe(false);
  });

  it('distinguishes names that share a prefix (rule 10)', () => {
    const controller = 'course.example/router-for-tests';
    const allClasses = [{ metadata: { name: 'public2' }, spec: { controller } }, ...classes];
    const ownsClass = (className: string) => isOwn(ingress('shop', [], { className }), allClasses);
    expect(ownsClass('public'), 'The class public names your router').toBe(true);
    expect(ownsClass('public2'), `The class public2 names ${controller}`).toBe(false);
    expect(ownsClass('publi'), 'There is no class publi').toBe(false);
  });

  it('allows a class to have any name (rule 10)', () => {
    const shop = ingress('shop', [], { className: 'constructor' });
    expect(isOwn(shop, classes), 'There is no such class').toBe(false);
    expect(isOwn(shop, [{ ...classes[0], metadata: { name: 'constructor' } }])).toBe(true);
  });
}
