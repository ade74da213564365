/** Rounds points to two decimals, as the gradebook shows them. */
export function roundPoints(points: number): number {
  return Math.round(points * 100) / 100;
}

/** Adds up points, rounding away floating-point error. */
export function sumPoints(points: readonly number[]): number {
  return roundPoints(points.reduce((total, value) => total + value, 0));
}

/** Returns a percentage of a maximum. 100% is exactly the maximum, so it counts as complete. */
export function applyPercent(percent: number, maxPoints: number): number {
  return percent === 100 ? maxPoints : roundPoints((percent * maxPoints) / 100);
}

/**
 * The internal total of every exercise's test groups. Records and group overrides are stored on
 * this scale.
 */
export const internalMaxPoints = 100;

/**
 * Converts internal points to an assignment in which the exercise is worth `maxPoints`. Pages only
 * show this scale.
 */
export function scalePoints(internalPoints: number, maxPoints: number): number {
  return roundPoints((internalPoints / internalMaxPoints) * maxPoints);
}

/**
 * Inverts `scalePoints` for a test group. The displayed maximum maps to exactly `groupPoints`, so
 * the group counts as complete.
 */
export function unscalePoints(points: number, maxPoints: number, groupPoints: number): number {
  return points === scalePoints(groupPoints, maxPoints)
    ? groupPoints
    : (points / maxPoints) * internalMaxPoints;
}
