import type { Play } from '../engine/testing/play.ts';

export const solution: Play = async (_, village) => village.restore('tuesday.db');

/** The objects are back, but the last entry is not. */
export const nearMiss: Play = async (_, village) => village.restore('monday.db');
