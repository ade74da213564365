import { type Chart, isObject, type JsonObject } from 'course/kit';
import { expect, it } from 'vitest';
import { chartValues } from '#exercise/addons/helm-values';
import { advise, copyBack } from '#suite';

/**
 * Tests `chartValues(chart, userValues)`, which computes the values of a Helm chart and its
 * subcharts (rules 8 to 11 in the exercise's brief.md). A user's values override a parent chart's,
 * which override a subchart's. "Table" is Helm's word for an object.
 */
export function testChartValues(): void {
  const chart = (name: string, values: JsonObject, ...subcharts: Chart[]): Chart => ({
    name,
    values,
    subcharts,
  });

  it("merges the user's values over the chart's", () => {
    const web = chart('web', { image: { name: 'web', tag: 1 }, replicas: 1 });
    expect(chartValues(web, { image: { tag: 2 } }), 'Rule 8').toEqual({
      image: { name: 'web', tag: 2 },
      replicas: 1,
    });
  });

  it("removes a chart's value when it's set to null, even a nested one", () => {
    const web = chart('web', { a: 1, b: { c: 2, d: 3 }, e: { f: 4 } });
    expect(chartValues(web, { a: null, b: { c: null }, e: null }), 'Rule 11').toEqual({
      b: { d: 3 },
    });
  });

  it('keeps null in an array', () => {
    expect(
      chartValues(chart('web', { a: [null, 1] }), {}),
      "Rule 11: An array's entries aren't fields",
    ).toEqual({ a: [null, 1] });
  });

  it("gives a subchart its own values and its parent's overrides", () => {
    const db = chart('db', { size: 1, user: 'admin', port: 5432 });
    const shop = chart('shop', { color: 'red', db: { size: 5, user: 'shop' } }, db);
    const result = chartValues(shop, { db: { user: 'me' } });
    const { size, user, port } = (result?.db ?? {}) as JsonObject;
    const note =
      size === 5 && user === 'me' && port === 5432
        ? 'Rule 10: The chart shop has the subchart db, and nobody sets global'
        : 'Rule 9: The subchart db defaults to size 1 and port 5432. Its parent sets db.size to 5, and the caller sets db.user to "me"';
    expect(result, note).toEqual({
      color: 'red',
      db: { size: 5, user: 'me', port: 5432, global: {} },
    });
  });

  it('gives a subchart its defaults when nothing overrides them', () => {
    const shop = chart('shop', {}, chart('db', { size: 1 }), chart('constructor', { size: 2 }));
    const result = chartValues(shop, {});
    expect(
      new Map(Object.entries(result)),
      'Rule 9: Nobody sets values for the subcharts db and constructor. Compared: the fields of the result, as a Map',
    ).toEqual(
      new Map([
        ['db', { size: 1, global: {} }],
        ['constructor', { size: 2, global: {} }],
      ]),
    );
  });

  it("computes a subchart's values even if they say enabled: false", () => {
    const shop = chart('shop', {}, chart('db', { size: 1 }));
    expect(
      chartValues(shop, { db: { enabled: false } }),
      'Rule 9: The field enabled is a value like any other',
    ).toEqual({
      db: { size: 1, enabled: false, global: {} },
    });
  });

  it("starts from {} if a subchart's field isn't a table", () => {
    const shop = chart('shop', { db: { size: 5 } }, chart('db', { size: 1 }));
    for (const db of [null, false])
      expect(
        chartValues(shop, { db }),
        `Rule 9: The user sets db to ${db}, which replaces the table in shop's values`,
      ).toEqual({ db: { size: 1, global: {} } });
    // A solution that passed in an earlier release spreads strings and arrays into fields. It has
    // to keep passing, so this only shows advice.
    const fields = ['off', [1]].flatMap((db) => Object.keys(chartValues(shop, { db }).db ?? {}));
    if (fields.includes('0'))
      advise(
        "When a subchart's field holds a string or an array, your chartValues turns its elements into fields. Check it with isObject, and start from {} if it isn't a table (rule 9).",
      );
  });

  it('removes only nulls, including those from a chart', () => {
    const emptyValues = { zero: 0, no: false, text: '', table: {} };
    const shop = chart(
      'shop',
      { a: null, ...emptyValues },
      chart('db', { b: null, ...emptyValues }),
    );
    expect(chartValues(shop, {}), 'Rule 11: Only a and db.b are null').toEqual({
      ...emptyValues,
      db: { ...emptyValues, global: {} },
    });
  });

  it("removes a subchart's value when it's set to null", () => {
    const shop = chart('shop', { db: { size: null } }, chart('db', { size: 1, user: 'a', x: 1 }));
    expect(
      chartValues(shop, { db: { user: null } }),
      'Rules 11 and 7: The parent sets db.size to null, and the user sets db.user to null. The subchart has defaults for both',
    ).toEqual({
      db: { x: 1, global: {} },
    });
  });

  it('passes global values down to every subchart', () => {
    const disk = chart('disk', { kind: 'ssd' });
    const shop = chart('shop', { global: { zone: 'a', team: 't' } }, chart('db', {}, disk));
    const global = { zone: 'b', team: 't' };
    const result = chartValues(shop, { global: { zone: 'b' } });
    const note =
      isObject(result?.db) && !result.db.disk
        ? "Rule 9: The subchart db has a subchart of its own, disk, so db's chartValues must have a field for it"
        : 'Rule 10: The chart shop sets global.zone and global.team, and the user sets the zone to "b". It contains db, which contains disk';
    expect(result, note).toEqual({
      global,
      db: { global, disk: { kind: 'ssd', global } },
    });
  });

  it("prefers the parent's global values, and keeps the subchart's other ones", () => {
    const db = chart('db', { global: { zone: 'db', port: 1 } });
    const shop = chart(
      'shop',
      { global: { zone: 'shop' }, db: { global: { zone: 'x', y: 2 } } },
      db,
    );
    expect(
      chartValues(shop, {}),
      `Rule 10: The parent's global is { zone: "shop" }, its db.global is { zone: "x", y: 2 }, and the subchart's is { zone: "db", port: 1 }`,
    ).toEqual({
      global: { zone: 'shop' },
      db: { global: { zone: 'shop', port: 1, y: 2 } },
    });
  });

  it('merges tables inside the global values', () => {
    const db = { global: { disk: { size: 1, kind: 'ssd' } } };
    const shop = chart('shop', { global: { disk: { size: 5 } }, db }, chart('db', {}));
    expect(
      chartValues(shop, {}),
      "Rules 10 and 6: Both the parent's global and its db.global have a table named disk",
    ).toEqual({
      global: { disk: { size: 5 } },
      db: { global: { disk: { size: 5, kind: 'ssd' } } },
    });
  });

  it("hides the parent's other values and a sibling's values from a subchart", () => {
    const shop = chart('shop', { color: 'red' }, chart('a', { x: 1 }), chart('b', { y: 2 }));
    expect(
      chartValues(shop, { a: { global: { only: 'a' } } }),
      'Rule 10: The user sets global only for the subchart a',
    ).toEqual({
      color: 'red',
      a: { x: 1, global: { only: 'a' } },
      b: { y: 2, global: {} },
    });
  });

  it("removes a subchart's global value when it's set to null", () => {
    const shop = chart('shop', {}, chart('db', { global: { zone: 'a' } }));
    expect(
      chartValues(shop, { global: { zone: null } }),
      'Rules 10 and 11: The user sets global.zone to null, and db has a default for it',
    ).toEqual({
      global: {},
      db: { global: {} },
    });
  });

  it('passes values and nulls down to nested subcharts', () => {
    const disk = chart('disk', { kind: 'ssd', size: 1, global: { zone: 'disk' } });
    const shop = chart('shop', {}, chart('db', { disk: { size: 2 }, global: { team: 't' } }, disk));
    expect(
      chartValues(shop, { db: { disk: { kind: null } } }),
      'Rules 9, 10 and 11: The chart disk is inside db, which is inside shop. The user sets db.disk.kind to null',
    ).toEqual({
      db: { global: { team: 't' }, disk: { size: 2, global: { team: 't', zone: 'disk' } } },
    });
  });

  it("doesn't modify the chart or the values", () => {
    const createArgs = () =>
      [
        chart('shop', { global: { a: 1 }, db: { b: 1 } }, chart('db', { b: 2, c: { d: 1 } })),
        { db: { c: { d: 2 } }, global: { e: 1 } },
      ] as const;
    const { args } = copyBack(chartValues, ...createArgs());
    expect(args, 'Rule 5. Compared: the arguments after the call').toEqual(createArgs());
  });
}
