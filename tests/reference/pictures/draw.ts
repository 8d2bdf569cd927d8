/** Draws the picture that an example opens on, paused, with the drawing code of the page's views. */
import { createElement } from 'react';
import { renderToString } from 'react-dom/server';
import { vi } from 'vitest';
import { comparedPicture, learningPace } from '../../../src/document/presentation.ts';
import { PlaybackClock } from '../../../src/app/session/clock.ts';
import { LiveData } from '../../../src/app/session/liveData.ts';
import type { Palette } from '../../../src/app/views/drawing/draw/palette.ts';
import type { Size, Surface } from '../../../src/app/views/drawing/draw/surface.ts';
import { dropGenericTitle } from '../../../src/app/views/environment/draw/heading.ts';
import { drawPanels, overviewPanels } from '../../../src/app/views/environment/draw/layout.ts';
import { followPlayback } from '../../../src/app/views/environment/draw/live/playback.ts';
import { environmentPanels, playbackSecondsShown } from '../../../src/app/views/environment/draw/panels.ts';
import { NetworkModel } from '../../../src/app/views/network/draw/model.ts';
import { drawNetwork } from '../../../src/app/views/network/draw/painter.ts';
import { NetworkRunState } from '../../../src/app/views/network/draw/runState.ts';
import * as layoutClient from '../../../src/app/views/network/store/client.ts';
import { useNetworkSettings } from '../../../src/app/views/network/useNetworkSettings.tsx';
import { paintStage } from '../../../src/app/views/stage/draw/stage.ts';
import type { RunSpec, ViewSettings } from '../../../src/content/schema/document.ts';
import { timeAfter } from '../../../src/document/links/pacing.ts';
import type { Example } from '../../../src/content/examples/example.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import { describe } from '../../../src/engine/describe.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { Session } from '../../../src/engine/session/session.ts';
import { forceLayout } from '../../../src/worker/layout/force.ts';
import { layeredLayout } from '../../../src/worker/layout/layered.ts';
import { composeStage } from '../../helpers/stage.ts';
import { SvgWriter } from './svg.ts';

/** Seconds of playback, for examples without a `stillAt`, and for learners, which take long to reach theirs. */
const WATCHED_SECONDS = 3;
const PANE_GAP = 16;
/** Typical sizes of a pane in windows of 1280×720 and 390×844: alone, as one of two, and as one of more. */
const PANES: Record<Screen, Record<string, string[]>> = {
  desktop: {
    environment: ['640×526', '484×272', '312×230'],
    network: ['640×526', '484×265', '312×230'],
    stage: ['640×500'],
  },
  phone: {
    environment: ['358×254', '358×176', '171×158'],
    network: ['358×254', '171×232'],
    stage: ['358×270'],
  },
};

/** Three pictures that are over three times as wide as high, or share their x-axis, stand in rows of this size. */
const ROWS = { desktop: '640×132', phone: '358×88' };

const palette: Palette = {
  paper: '#fff',
  ink: '#112',
  soft: '#667',
  muted: '#bbb',
  grid: '#eee',
  live: '#d16',
  series: ['#24d', '#961', '#371', '#83c', '#18c', '#c40', '#112'],
  runs: ['#077', '#83c', '#112', '#860', '#935', '#369', '#571'],
};
const catalog = describe();

// On the page, a worker runs these.
vi.spyOn(layoutClient, 'requestLayout').mockImplementation((algorithm, graph, listener) => {
  listener({ force: forceLayout, layered: layeredLayout }[algorithm](graph));
  return () => undefined;
});

type Screen = 'desktop' | 'phone';

interface Still {
  picture: string;
  view: ViewSettings;
  clock: PlaybackClock;
  sessions: Session[];
  peers: LiveData[];
}

function runUntil({ scenario, commands }: RunSpec, time: number) {
  // A distant horizon spares most samples of the metrics, which only the slope of a model reads.
  const session = new Session(
    partsOf(scenario),
    commands,
    { now: () => 0, isLate: () => false },
    { horizon: 100 * time },
  );
  const data = new LiveData(atOnce(session.start()));
  atOnce(session.seek(time));
  data.apply({ ...atOnce(session.update()), current: atOnce(session.currentState(0)) });
  return { session, data };
}

export function runExample({ document }: Example): Still {
  const { stillAt } = document.display ?? {};
  const { view, scenario, pinned } = document;
  const isCompared = view.main === 'compare';
  const clock = new PlaybackClock();
  clock.time = stillAt === undefined || scenario.learner ? timeAfter(view, WATCHED_SECONDS) : stillAt;
  const runs = [document, ...(isCompared ? pinned : [])].map((run) => runUntil(run, clock.time));
  clock.status.setState({
    pace: view.pace ?? learningPace(catalog, scenario) ?? runs[0].data.recording.pace ?? 1,
  });
  return {
    picture: isCompared ? comparedPicture(catalog, document) : (view.main ?? 'network'),
    view,
    clock,
    sessions: runs.map(({ session }) => session),
    peers: runs.map(({ data }) => data),
  };
}

function drawEnvironment(surface: Surface, size: Size, { view, clock, peers }: Still, data: LiveData): void {
  const { time } = clock;
  const from = Math.max(0, time - playbackSecondsShown(data) * clock.status.getState().pace);
  const playback = followPlayback(data, clock)();
  const all = environmentPanels({
    data,
    peers,
    palette,
    time,
    until: time,
    range: { from, to: time },
    playback,
    agent: -1,
  });
  const chosen = all.find(({ title }) => title === view.panel);
  const shown = chosen ? [chosen] : overviewPanels(all, size);
  drawPanels(surface, palette, peers.length > 1 ? dropGenericTitle(shown) : shown, size);
}

function drawGraph(surface: Surface, size: Size, { view, clock, peers }: Still, data: LiveData): void {
  const props = { data, clock, peers: peers.length > 1 ? peers : undefined };
  function View(): null {
    const encoding = useNetworkSettings({ ...props, settings: view, scaleGroup: peers }, size);
    const inputs = { ...props, ...encoding, palette, run: new NetworkRunState(data) };
    drawNetwork(surface, new NetworkModel(() => undefined).frame(inputs, size));
    return null;
  }
  renderToString(createElement(View));
}

/** The flow at rest, or else each run's latest task at its end. */
function drawStage(surface: Surface, size: Size, { sessions, peers }: Still): void {
  const runs = sessions.map((session, i) => ({ session, data: peers[i] }));
  const { plan, time, statuses } = composeStage(runs, size);
  paintStage(surface, palette, plan, time, statuses);
}

const PAINTERS: Record<string, typeof drawGraph> = {
  environment: drawEnvironment,
  network: drawGraph,
  stage: drawStage,
};

/** The panes stand side by side, also where a phone would stack them. */
export function drawStill(still: Still, screen: Screen): { svg: string; lostLabels: string[] } {
  const { picture, peers } = still;
  const sizes = PANES[screen][picture];
  const scene = peers[0].scenesAt(peers[0].end).find(({ label }) => label === still.view.panel);
  const isWide =
    scene?.kind === 'flow' || (scene?.kind === 'plot' && (scene.x.isShared || (scene.aspect ?? 1) > 3));
  const isInRows = peers.length === 3 && isWide;
  const pane = isInRows ? ROWS[screen] : sizes[Math.min(peers.length, sizes.length) - 1];
  const [width, height] = pane.split('×').map(Number);
  const size = { width, height };
  const panes = picture === 'stage' ? peers.slice(0, 1) : peers;
  const pitch = size.width + PANE_GAP;
  const svg = new SvgWriter({ x: 0, y: 0, width: panes.length * pitch - PANE_GAP, height: size.height });
  const lostLabels = panes.flatMap((data, index) => {
    svg.clip({ ...size, x: index * pitch, y: 0 }, () => PAINTERS[picture](svg, size, still, data), {
      x: 0,
      y: 0,
    });
    return svg.takeLostLabels();
  });
  return { svg: svg.toString(), lostLabels };
}
