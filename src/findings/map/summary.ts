/** A whole map in one sentence, for the title of a slide: in which part of it each design wins. */
import { mean } from 'd3';
import { named, say, type Wording } from '../../content/examples/finding.ts';
import { isPlural } from '../../document/format.ts';
import { isQuoted, nameSettingLabel } from '../phrases.ts';
import { type DesignMap, listWinners, winnerOf } from './map.ts';

/** A design's cells lie to one side if their centre is this share of the axis away from that of the other cells. */
const MIN_OFFSET = 0.15;

/** "more clinicians" or "lower packet loss". Empty if the offset is too small to tell. */
function nameSide(heading: string, offset: number): string[] {
  if (Math.abs(offset) < MIN_OFFSET) return [];
  const name = nameSettingLabel(heading.replace(/ \([^(]*\)$/, ''));
  const [up, down] = isPlural(name) && !isQuoted(name) ? ['more', 'fewer'] : ['higher', 'lower'];
  return [`${offset > 0 ? up : down} ${name}`];
}

function locateWins({ cells, rows, columns }: DesignMap, design: number): string {
  const places = cells.flatMap((row, i) =>
    row.map((cell, j) => ({
      isWon: winnerOf(cell) === design,
      x: j / row.length,
      // The first row is the top one, with the highest value.
      y: -i / cells.length,
    })),
  );
  const [won, rest] = [true, false].map((isWon) => places.filter((place) => place.isWon === isWon));
  if (rest.length === 0) return 'everywhere on this map';
  const offsetOf = (key: 'x' | 'y'): number =>
    (mean(won, (place) => place[key]) ?? 0) - (mean(rest, (place) => place[key]) ?? 0);
  const sides = [
    ...nameSide(columns.heading, offsetOf('x')),
    ...(rows.isList ? [] : nameSide(rows.heading, offsetOf('y'))),
  ];
  return sides.length > 0 ? `with ${sides.join(' and ')}` : `in ${won.length} of ${places.length} settings`;
}

/** For a complete map of winners. */
export function summarizeWinners(map: DesignMap): Wording {
  const { designs, measure, mixesGuarantees } = map;
  const winners = listWinners(map);
  if (winners.length === 0) return say`No design has a clear lead anywhere on this map.`;
  const extreme = measure.better === 'more' ? 'is highest' : 'is lowest';
  const verb = mixesGuarantees || measure.isNeutral ? extreme : 'wins';
  return winners.flatMap(
    (design, i) => say`${i > 0 && ' '}${named(designs[design])} ${verb} ${locateWins(map, design)}.`,
  );
}
