import { expect, it } from 'vitest';
import { type Choice, type Frame, type Panel, span } from '#simulation';
import { captureFrame, createFailureFrame } from '../../grader/simulation/simulation-frame.ts';
import { markup } from '../../text/index.ts';
import { frameMarkup } from './frame-markup.ts';

const text = '<img>\u001b';
const range = { from: 0, to: 1 };
const marker = { at: 0, ...span(text) };
const panels: Panel[] = [
  { kind: 'cards', cards: [{ name: text, facts: [span(text)] }] },
  { kind: 'steps', steps: [{ name: text, facts: [span(text)] }] },
  { kind: 'table', widths: [1], header: [text], rows: [[span(text)]], legend: [text] },
  {
    kind: 'tree',
    cards: [{ name: text, facts: [span(text)], column: 0, row: 0, parents: [] }],
    legend: [text],
  },
  {
    kind: 'timeline',
    range,
    axis: '',
    ticks: [],
    tracks: [{ label: span(text), events: [marker], cursor: marker }],
    legend: { bars: [], note: '' },
  },
  {
    kind: 'raft',
    members: [
      {
        id: 1,
        role: 'leader',
        term: 1,
        vote: 1,
        elapsed: null,
        commit: 1,
        log: [{ index: 1, text }],
      },
    ],
    links: [],
    // Addressed to a member that doesn't exist.
    messages: [{ id: 1, from: 1, to: 9, isCut: false, type: 'vote', label: text, progress: 0 }],
    indexes: [1],
    electionTimeout: range,
  },
];

function capture(frame: Partial<Frame>, choices: Choice[] = []) {
  return captureFrame({
    step() {},
    choose() {},
    choices: () => choices,
    frame: () => ({ sentences: [], picture: [], ...frame }),
  });
}

it.each(panels)("sanitizes and escapes the learner's text in a $kind panel", (panel) => {
  const frame = capture({ panels: [panel] });
  expect(frame.panels).not.toEqual([panel]);
  expect(frameMarkup(frame).text).toContain('&lt;img&gt;');
  expect(frameMarkup(frame).text).not.toContain('<img');
});

it("keeps the drawing when the learner's code fails", () => {
  const frame = capture({ panels });
  expect(frameMarkup(createFailureFrame(frame, ['It threw.']))).toEqual(frameMarkup(frame));
});

it('continues the line of a steps panel only to the card that it leads to', () => {
  const render = (panel: Panel) => frameMarkup({ picture: [], panels: [panel] }).text;
  expect(render({ kind: 'steps', steps: [] })).not.toContain('leads-on');
  expect(render({ kind: 'steps', steps: [], leadsTo: { index: 1, count: 3 } })).toMatch(
    /leads-on.*--end: 0\.5"/,
  );
});

it("sanitizes a choice's target like the name that it refers to", () => {
  const frame = capture({ panels }, [{ id: 'stop', label: 'stop it', target: text }]);
  const { target } = frame.choices[0]!;
  expect(target).not.toBe(text);
  for (const panel of frame.panels!.filter(({ kind }) => /cards|table|timeline/.test(kind)))
    expect(frameMarkup({ ...frame, panels: [panel] }).text).toContain(
      markup`data-name="${target!}"`.text,
    );
});

it('sizes character art by its widest line, and gives each symbol a cell', () => {
  const { text: html } = frameMarkup({ picture: [[span('a')], [span('✓ <b>', 'good')]] });
  expect(html).toContain('--columns: 5');
  expect(html).toContain('<i>✓</i> &lt;b&gt;');
});
