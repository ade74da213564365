import type { Chart, JsonObject } from 'course/kit';

// Cases adapted from Helm's test tables.

/** A `--set` argument and the values it produces, or undefined if it's rejected. */
export type SetCase = readonly [text: string, values?: JsonObject];

/**
 * helm v4.2: pkg/strvals/parser_test.go, TestParseSet. Omitted: an index without a value, which
 * Helm treats as an empty list.
 */
export const setCases: readonly SetCase[] = [
  ['a=null,b=false,c=true', { a: null, b: false, c: true }],
  ['a=x', { a: 'x' }],
  ['a=x,b=y', { a: 'x', b: 'y' }],
  ['a=x,b=y,', { a: 'x', b: 'y' }],
  ['a=x,,,,b=y,'],
  ['a=,b=y', { a: '', b: 'y' }],
  ['a=00009', { a: '00009' }],
  ['a=0', { a: 0 }],
  ['a=1234567890', { a: 1_234_567_890 }],
  ['a=true', { a: true }],
  ['a=null', { a: null }],
  ['a,b='],
  ['a,b=x'],
  ['a,b=x\\'],
  ['a,b'],
  ['a=x\\,y,b=z\\,w', { a: 'x,y', b: 'z,w' }],
  ['a=x\\=y,b=z\\=w', { a: 'x=y', b: 'z=w' }],
  ['a=one two three,b=three two one', { a: 'one two three', b: 'three two one' }],
  ['a.b=x', { a: { b: 'x' } }],
  ['a.b.c=x', { a: { b: { c: 'x' } } }],
  ['a.b=x,a.c=y', { a: { b: 'x', c: 'y' } }],
  ['a.b=x,a.c.d=y', { a: { b: 'x', c: { d: 'y' } } }],
  ['a.b'],
  ['a.b,a.c'],
  ['a.b=', { a: { b: '' } }],
  ['a.=b'],
  ['a.,b'],
  ['a={x,y}', { a: ['x', 'y'] }],
  ['a={x,y},b={x,y}', { a: ['x', 'y'], b: ['x', 'y'] }],
  ['a={1021,902}', { a: [1021, 902] }],
  ['a.b={x,y}', { a: { b: ['x', 'y'] } }],
  ['a={1021,902'],
  ['a[0]=x', { a: ['x'] }],
  ['a[0].b=x', { a: [{ b: 'x' }] }],
  ['a[0].b=x,a[0].c=y', { a: [{ b: 'x', c: 'y' }] }],
  ['a[0].b=x,a[-30].c=y'],
  ['a[0]=x,a[1]=y', { a: ['x', 'y'] }],
  ['a[0]=x,a[1]=y,', { a: ['x', 'y'] }],
  ['a[0]=x,a[3]=y', { a: ['x', null, null, 'y'] }],
  ['a[0]=x,a[-20]=y'],
  ['a[0]b.c=x'],
  ['a[0]=', { a: [''] }],
  ['a[0][0]=1', { a: [[1]] }],
  ['a[1][1]=1', { a: [null, [null, 1]] }],
  ['a.b[0].c=x,a.b[1].c=x', { a: { b: [{ c: 'x' }, { c: 'x' }] } }],
  ['a.b[1].c=x,a.b[0].c=x', { a: { b: [{ c: 'x' }, { c: 'x' }] } }],
  ['a.b[1].c=x', { a: { b: [null, { c: 'x' }] } }],
  [']={}].'],
];

/** parser_test.go, testsString: `--set-string` arguments. */
export const setStringCases: readonly SetCase[] = [
  ['a=1234567890', { a: '1234567890' }],
  ['a=true', { a: 'true' }],
  ['a=null', { a: 'null' }],
  ['a=0', { a: '0' }],
];

/** parser_test.go, TestParseInto: `--set` arguments applied to existing values. */
export const parseIntoCases: readonly (readonly [JsonObject, readonly string[], JsonObject])[] = [
  [{ a: { b: 'old', c: 'x' } }, ['a.b=y,a.d=z,a.e=4'], { a: { b: 'y', c: 'x', d: 'z', e: 4 } }],
  [{}, ['a[0][0].b=x', 'a[0][0].c=y'], { a: [[{ b: 'x', c: 'y' }]] }],
  [{}, ['a[0][0].b=x', 'a[1][0].c=y'], { a: [[{ b: 'x' }], [{ c: 'y' }]] }],
  [
    { a: [[[{ b: 'old' }]]] },
    ['a[0][1][0].c=x', 'a[0][0][1].d=y'],
    { a: [[[{ b: 'old' }, { d: 'y' }], [{ c: 'x' }]]] },
  ],
];

const chart = (name: string, values: JsonObject, ...subcharts: Chart[]): Chart => ({
  ...{ name, values, subcharts },
});

/**
 * helm v4.2: pkg/chart/common/util/coalesce_test.go, TestCoalesceValues: a chart with nested
 * subcharts, and the user's overrides.
 */
export const coalesceInput = {
  chart: chart(
    'ship',
    {
      ...{ back: 'there', bottom: 'there', name: 'ship', scope: 'ship', top: 'no' },
      nested: { boat: true },
      global: { deep: { l0: 'ship' } },
      boat: { oars: 'some', raft: { oars: 'some', nested: { oars: 'some' } } },
    },
    chart(
      'boat',
      { name: 'boat', scope: 'boat', oars: false, global: { deep: { l1: 'boat' } } },
      chart('raft', {
        ...{ name: 'raft', scope: 'raft', oars: true },
        nested: { foo: false, bar: true },
        global: { deep: { l2: 'raft' } },
      }),
    ),
    chart('buoy', { scope: 'buoy', global: { deep: { l1: 'buoy' } } }),
  ),
  values: {
    ...{ top: 'yes', bottom: null, back: '' },
    nested: { boat: null },
    global: { captain: 'A', mate: 'Q', nested: { boat: true } },
    boat: {
      oars: null,
      global: { captain: 'S', cook: 'T', nested: { boat: false, sail: true } },
      raft: { scope: 'whale', oars: null, nested: { foo: true, bar: null } },
    },
  },
};

/** The expected value at each path after coalescing, or undefined if there is none. */
export const coalesceCases: readonly (readonly [path: string, value: unknown])[] = [
  ['top', 'yes'],
  ['back', ''],
  ['bottom', undefined],
  ['name', 'ship'],
  ['nested.boat', undefined],
  ['global.captain', 'A'],
  ['global.mate', 'Q'],
  ['global.cook', undefined],
  ['global.nested.boat', true],
  ['global.deep.l0', 'ship'],
  ['global.deep.l1', undefined],
  ['boat.name', 'boat'],
  ['boat.oars', undefined],
  ['boat.global.captain', 'A'],
  ['boat.global.mate', 'Q'],
  ['boat.global.nested.boat', true],
  ['boat.global.nested.sail', true],
  ['boat.global.deep.l0', 'ship'],
  ['boat.global.deep.l1', 'boat'],
  ['boat.global.deep.l2', undefined],
  ['boat.raft.name', 'raft'],
  ['boat.raft.scope', 'whale'],
  ['boat.raft.oars', undefined],
  ['boat.raft.nested.foo', true],
  ['boat.raft.nested.bar', undefined],
  ['boat.raft.global.captain', 'A'],
  ['boat.raft.global.cook', 'T'],
  ['boat.raft.global.deep.l0', 'ship'],
  ['boat.raft.global.deep.l1', 'boat'],
  ['boat.raft.global.deep.l2', 'raft'],
  ['buoy.global.captain', 'A'],
  ['buoy.global.cook', undefined],
  ['buoy.global.nested.boat', true],
  ['buoy.global.nested.sail', undefined],
  ['buoy.global.deep.l0', 'ship'],
  ['buoy.global.deep.l1', 'buoy'],
];
