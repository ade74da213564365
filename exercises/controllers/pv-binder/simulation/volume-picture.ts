import { Canvas, type Drawing, line, type Span, span, type Tone, t } from '#simulation';
import { type Claim, refersToClaim, type Volume } from './part.ts';

const columns = [1, 9, 15, 27, 37, 47, 59];

/** Draws a row for each volume and its claim, followed by the claims that have no volume. */
export function drawVolumes(volumes: readonly Volume[], claims: readonly Claim[]): Drawing {
  const unbound = claims.filter(
    (claim) => !claim.spec?.volumeName && !volumes.some((volume) => refersToClaim(volume, claim)),
  );
  const header = [t('binder::volume'), '', '', '', t('binder::claim')].map((text) =>
    span(text, 'dim'),
  );
  const rows = [
    ...volumes.map((volume) => [...drawVolume(volume), ...drawBinding(volume, claims)]),
    ...unbound.map((claim) => ['', '', '', '', ...drawClaim(claim)]),
  ];
  const canvas = new Canvas();
  canvas.putRows(columns, 0, [header, ...rows]);
  return {
    picture: canvas.lines(),
    panels: [
      {
        kind: 'table',
        widths: [15, 7, 16, 8, 18, 19, 14],
        header,
        rows: rows.map((row) => line(...row).map(shortenArrow)),
      },
    ],
  };
}

function shortenArrow({ text, tone }: Span): Span {
  // These arrowheads, unlike ◀ and ▶, never turn into emoji on a phone.
  return span(text.replace(/─+/, '─').replace('◀', '◂').replace('▶', '▸'), tone);
}

function drawVolume(volume: Volume): Span[] {
  const { metadata, spec, status } = volume;
  return [
    span(metadata.name, 'strong'),
    span(spec?.capacity?.storage ?? ''),
    span(status?.phase ?? '', toneOf(volume)),
  ];
}

function drawBinding(volume: Volume, claims: readonly Claim[]): Span[] {
  const claim =
    claims.find((each) => refersToClaim(volume, each)) ??
    claims.find(({ spec }) => spec?.volumeName === volume.metadata.name);
  const { claimRef } = volume.spec ?? {};
  if (!claim) {
    if (!claimRef) return [];
    const text = t('binder::{name}, deleted', { name: claimRef.name ?? '' });
    return [span('─────▶    ', 'dim'), span(text, 'dim')];
  }
  const refersToVolume = claim.spec?.volumeName === volume.metadata.name;
  const isFullyBound = refersToVolume && refersToClaim(volume, claim);
  const arrow = isFullyBound ? '◀─────▶' : refersToVolume ? '◀──────' : '──────▶';
  return [span(arrow, isFullyBound ? 'good' : 'warn'), ...drawClaim(claim)];
}

function drawClaim({ metadata, spec, status }: Claim): Span[] {
  const phase = status?.phase ?? 'Pending';
  return [
    span(metadata.name, 'strong'),
    span(t('binder::wants {size}', { size: spec?.resources?.requests?.storage ?? '' })),
    span(phase, phase === 'Bound' ? 'good' : 'dim'),
  ];
}

function toneOf({ status }: Volume): Tone {
  return status?.phase === 'Bound' ? 'good' : status?.phase === 'Released' ? 'warn' : 'dim';
}
