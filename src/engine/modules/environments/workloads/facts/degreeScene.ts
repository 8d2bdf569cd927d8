/** Every agent as a disc with a spoke for each link, in three bands from the hubs down. */
import { DEGREE_PICTURE, hasDegreePicture } from '../../../../contract/degreePicture.ts';
import { degree, edgeCount, type Graph, minHubDegree } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { cos, pow, sin } from '../../../../math/index.ts';
import { sum } from '../../../../math/sum.ts';
import { readReceivedAt } from './arrivalTimes.ts';
import { roundPercent } from './hubScene.ts';
import type { FactsState } from './state.ts';

const WIDTH = 128;
const HEIGHT = 100;
/** With the gap, it holds a line of text on a phone, where a unit is about a pixel. */
const HEADING_HEIGHT = 11;
const BAND_GAP = 4;
/** Where the bar of a band's informed share begins, after its heading. */
const BAR_LEFT = 66;
/** An agent grows with its links up to this many, so that the centre of a star leaves room for the rest. */
const MAX_SIZED_LINKS = 40;
const MAX_ARROWS = 3;
const ARROW_SECONDS = 1;
const ARROW_STEPS = 12;

const rumourStyles = {
  informed: { label: 'Informed', colour: 'blue' },
  uninformed: { label: 'Uninformed', colour: 'grey' },
  // The view crosses out a crashed agent, and has an entry for that in its legend.
  crashed: { label: '', colour: 'wrong' },
  told: { label: 'Message that informed', colour: 'pink' },
} as const;

/** Agents that have recovered keep their colour. */
const epidemicStyles = {
  ...rumourStyles,
  informed: { label: 'Ever infected', colour: 'blue' },
  uninformed: { label: 'Never infected', colour: 'grey' },
  told: { label: 'Contact that infected', colour: 'pink' },
} as const;

interface Member {
  agent: number;
  links: number;
  /** The radius that it needs, before scaling. */
  size: number;
}

interface Place extends Member {
  at: PlotPosition;
  reach: number;
  radius: number;
}

/** The bands that have members, each in descending order of links. */
function listBands(graph: Graph): { name: string; members: Member[] }[] {
  const all = Array.from({ length: graph.n }, (_, agent) => {
    const links = degree(graph, agent);
    return { agent, links, size: pow(Math.max(1, Math.min(links, MAX_SIZED_LINKS)), 0.7) };
  }).sort((a, b) => b.links - a.links);
  const [hub, mean] = [minHubDegree(graph), (2 * edgeCount(graph)) / graph.n];
  return [
    { name: 'Hubs', members: all.filter(({ links }) => links >= hub) },
    { name: 'Some links', members: all.filter(({ links }) => links > mean && links < hub) },
    { name: 'Few links', members: all.filter(({ links }) => links <= mean) },
  ].filter(({ members }) => members.length > 0);
}

const measureRow = (row: readonly Member[]): number => 2 * sum(row.map(({ size }) => size));

/** As few rows as fit in `width` on average, all about equally long. */
function wrapRows(members: readonly Member[], width: number): Member[][] {
  const total = measureRow(members);
  const rows = Array.from({ length: Math.ceil(total / width) }, (): Member[] => []);
  let before = 0;
  for (const member of members) {
    rows[Math.floor((rows.length * (before + member.size)) / total)].push(member);
    before += 2 * member.size;
  }
  return rows.filter((row) => row.length > 0);
}

function placeRow(row: readonly Member[], y: number, scale: number): Place[] {
  const stretch = WIDTH / measureRow(row);
  let right = 0;
  return row.map((member) => {
    right += 2 * stretch * member.size;
    const reach = 0.94 * scale * member.size;
    return { ...member, at: [right - stretch * member.size, y], reach, radius: 0.27 * reach + 0.4 * scale };
  });
}

/** At the largest scale at which all bands fit. */
function layOutBands(graph: Graph): { name: string; headingY: number; places: Place[] }[] {
  const bands = listBands(graph);
  const room = HEIGHT + BAND_GAP - bands.length * (HEADING_HEIGHT + BAND_GAP);
  const measureHeight = (scale: number): number =>
    sum(bands.flatMap(({ members }) => wrapRows(members, WIDTH / scale)).map(([{ size }]) => 2 * size));
  let scale = 2;
  while (scale * measureHeight(scale) > room) scale *= 0.95;
  const stretch = room / measureHeight(scale);
  let top = HEIGHT + BAND_GAP;
  return bands.map(({ name, members }) => {
    const headingY = top - BAND_GAP - HEADING_HEIGHT / 3;
    top -= BAND_GAP + HEADING_HEIGHT;
    const places = wrapRows(members, WIDTH / scale).flatMap((row) => {
      top -= 2 * stretch * row[0].size;
      return placeRow(row, top + stretch * row[0].size, scale);
    });
    return { name, headingY, places };
  });
}

function drawSpokes({ at, links, reach }: Place, { colour }: SceneStyle): PlotLine {
  const angles = Array.from({ length: links }, (_, link) => Math.PI * (0.25 + (2 * link) / links));
  return {
    positions: angles.flatMap((angle): PlotPosition[] => [
      at,
      [at[0] + reach * cos(angle), at[1] + reach * sin(angle)],
    ]),
    style: { label: '', colour },
    look: 'thin',
  };
}

function drawShare(y: number, share: number, colour: SceneStyle['colour']): PlotLine {
  return {
    positions: [
      [BAR_LEFT, y],
      [BAR_LEFT + share * (WIDTH - BAR_LEFT), y],
    ],
    style: { label: '', colour },
    look: 'thick',
  };
}

/** An arc that bends upwards, and stops at the receiver's disc. */
function drawArrow(
  { at: [fromX, fromY] }: Place,
  { at: [toX, toY], radius }: Place,
  style: SceneStyle,
): PlotLine {
  const [dx, dy] = [toX - fromX, toY - fromY];
  const end = 1 - radius / Math.sqrt(dx * dx + dy * dy);
  const positions = Array.from({ length: ARROW_STEPS + 1 }, (_, step): PlotPosition => {
    const t = (end * step) / ARROW_STEPS;
    return [fromX + t * dx, fromY + t * dy + 0.4 * Math.abs(dx) * t * (1 - t)];
  });
  return { positions, style, isArrow: true };
}

function drawLatestArrivals(
  { spreadTree: tree }: FactsState,
  places: readonly Place[],
  style: SceneStyle,
  isRecent: (agent: number) => boolean,
): PlotLine[] {
  if (!tree) return [];
  return places.flatMap((place) => {
    const node = tree.nodeOf[place.agent];
    if (node < Math.max(0, tree.count - MAX_ARROWS) || tree.parents[node] < 0 || !isRecent(place.agent))
      return [];
    const sender = places.find(({ agent }) => tree.nodeOf[agent] === tree.parents[node]);
    return sender ? [drawArrow(sender, place, style)] : [];
  });
}

export function degreeScenes(state: FactsState, { graph, alive, now, isEpidemic }: Host): Scene[] {
  if (!hasDegreePicture(graph)) return [];
  const styles = isEpidemic ? epidemicStyles : rumourStyles;
  const receivedAt = readReceivedAt(state);
  const isInformed = ({ agent }: Place): boolean => receivedAt[agent] < Infinity;
  const styleOf = (place: Place): SceneStyle => (isInformed(place) ? styles.informed : styles.uninformed);
  const bands = layOutBands(graph).map((band) => ({
    ...band,
    percent: roundPercent(band.places.filter(isInformed).length, band.places.length),
  }));
  const places = bands.flatMap((band) => band.places);
  return [
    {
      kind: 'plot',
      label: DEGREE_PICTURE,
      caption: 'one spoke per link',
      minor: true,
      isLabelled: true,
      showsFigure: true,
      aspect: WIDTH / HEIGHT,
      data: bands.flatMap((band) =>
        band.places.map((place) => ({
          Agent: place.agent,
          Group: band.name,
          Links: place.links,
          State: styleOf(place).label,
        })),
      ),
      x: { range: [0, WIDTH] },
      y: { range: [0, HEIGHT] },
      lines: [
        ...bands.map(({ headingY }) => drawShare(headingY, 1, 'paleGrey')),
        ...bands
          .filter(({ percent }) => percent > 0)
          .map(({ headingY, percent }) => drawShare(headingY, percent / 100, 'blue')),
        ...places.map((place) => drawSpokes(place, styleOf(place))),
        ...drawLatestArrivals(state, places, styles.told, (agent) => now - receivedAt[agent] < ARROW_SECONDS),
      ],
      points: places.map(
        (place): PlotPoint => ({
          name: `Agent ${place.agent}`,
          note: `${place.links} ${place.links === 1 ? 'link' : 'links'}`,
          agent: place.agent,
          at: place.at,
          style: alive[place.agent] ? styleOf(place) : styles.crashed,
          size: 'node',
          room: [2 * place.radius, 2 * place.radius],
        }),
      ),
      landmarks: bands.map(({ name, headingY, percent }) => ({
        at: [0, headingY],
        text: `${name}: ${percent}% ${isEpidemic ? 'reached' : 'told'}`,
        colour: 'ink',
        isLarge: true,
        anchor: 'start',
      })),
    },
  ];
}
