import { type Cell, type Line, line, type Span, type Tone } from './picture.ts';

/**
 * One section of a picture, as plain data for a player that can draw more than text. Each `Span` in
 * a panel is a phrase of its own, so it needs no padding or separators.
 */
export type Panel = CardsPanel | StepsPanel | TablePanel | TreePanel | TimelinePanel | RaftPanel;

/** One picture in both forms: as text for the terminal, and as panels for the site. */
export interface Drawing {
  readonly picture: readonly Line[];
  readonly panels: readonly Panel[];
}

/** Creates a panel with a single, full-width card. */
export function banner(name: string, ...facts: readonly (string | Span)[]): CardsPanel {
  return { kind: 'cards', cards: [{ name, facts: line(...facts) }] };
}

/** A row of boxes, such as the containers of a Pod. */
export interface CardsPanel {
  readonly kind: 'cards';
  readonly cards: readonly Card[];
}

export interface Card {
  readonly name: string;
  readonly facts: readonly Span[];
  /** Highlights the whole card. */
  readonly tone?: Tone;
}

/** The path of a request or a packet, from top to bottom. */
export interface StepsPanel {
  readonly kind: 'steps';
  readonly steps: readonly Step[];
  /** The number of steps to leave room for, if the list grows. */
  readonly capacity?: number;
  /** Continues the line to a card of the next panel, which has `count` cards. */
  readonly leadsTo?: { readonly index: number; readonly count: number };
}

export interface Step {
  readonly name: string;
  /** A symbol for the outcome. Absent until the step is reached. */
  readonly mark?: Span;
  readonly facts: readonly Span[];
}

/** A table whose first column names the rows. */
export interface TablePanel {
  readonly kind: 'table';
  /** Each column's preferred share of the width, so that it stays put when its contents change. */
  readonly widths: readonly number[];
  readonly header?: readonly Cell[];
  /** The last cell of a short row spans the remaining columns. */
  readonly rows: readonly (readonly Cell[])[];
  readonly legend?: readonly string[];
}

/** Cards in rows, with lines from parents down to their children. */
export interface TreePanel {
  readonly kind: 'tree';
  readonly cards: readonly TreeCard[];
  readonly legend: readonly string[];
}

export interface TreeCard extends Card {
  /** Counted from 0. A card is two columns wide, so that it can sit between two others. */
  readonly column: number;
  readonly row: number;
  /** The names of other cards. A broken line is dashed. */
  readonly parents: readonly { readonly name: string; readonly isBroken: boolean }[];
}

/** Tracks along a shared axis, such as time or revisions. Anything out of range is clipped. */
export interface TimelinePanel {
  readonly kind: 'timeline';
  readonly range: Interval;
  readonly axis: string;
  readonly ticks: readonly Marker[];
  readonly tracks: readonly Track[];
  /** Everything before this position is shaded. */
  readonly shadedUntil?: number;
  readonly legend: { readonly bars: readonly Span[]; readonly note: string };
}

export interface Track {
  readonly label: Span;
  readonly bars?: readonly (Interval & { readonly tone: Tone })[];
  /** Each is a symbol or a small number. */
  readonly events?: readonly Marker[];
  /** A labeled pointer. It stays at the edge if it's out of range. */
  readonly cursor?: Marker;
}

export interface Interval {
  readonly from: number;
  readonly to: number;
}

export interface Marker extends Span {
  readonly at: number;
}

/** The members of a Raft cluster and the network between them. */
export interface RaftPanel {
  readonly kind: 'raft';
  readonly members: readonly RaftMember[];
  readonly links: readonly RaftLink[];
  readonly messages: readonly RaftMessage[];
  /** The log indexes to show. */
  readonly indexes: readonly number[];
  /** The range of the randomized election timeout, in ticks. */
  readonly electionTimeout: Interval;
}

export interface RaftMember {
  readonly id: number;
  readonly role: 'leader' | 'candidate' | 'follower' | 'stopped';
  readonly term: number;
  /** The member that it voted for in this term, or 0. */
  readonly vote: number;
  /** The ticks on its election timer, or null if the timer isn't running. */
  readonly elapsed: number | null;
  /** The index of its last committed entry. */
  readonly commit: number;
  readonly log: readonly { readonly index: number; readonly text: string }[];
}

export interface RaftLink {
  readonly from: number;
  readonly to: number;
  readonly isCut: boolean;
}

export interface RaftMessage extends RaftLink {
  readonly id: number;
  readonly type: 'vote' | 'append' | 'heartbeat' | 'accept' | 'reject';
  readonly label: string;
  /** How far it has traveled, from 0 to 1. */
  readonly progress: number;
}
