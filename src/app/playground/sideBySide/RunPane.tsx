/** One compared run: its name, its figures and its picture. */
import { type ComponentProps, type ReactNode, use, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { DEGREE_PICTURE } from '../../../engine/contract/degreePicture.ts';
import type { LiveSession } from '../../session/liveSession.ts';
import type { RunData } from '../../session/runData.ts';
import type { PictureShape } from '../../views/drawing/draw/pictureShape.ts';
import { usePlotSize } from '../../views/drawing/usePlotSize.ts';
import { exportSize, type GetFigure } from '../../views/export/draw/figure.ts';
import { stackUnderInset } from '../../views/export/draw/inset.ts';
import { hasOwnDesigns } from '../../../document/identity.ts';
import { useController, usePlayground, useRunLabels, useRunNotes } from '../context.ts';
import { LiveCaption } from '../picture/LiveCaption.tsx';
import { PaneFigures } from '../picture/PaneFigures.tsx';
import { RunHeading } from '../picture/RunHeading.tsx';
import { needsNetwork, RunView } from '../picture/RunView.tsx';
import type { LiveRun } from '../store/state.ts';
import type { Picture } from '../store/views.ts';
import { InsetRoomContext, Pane, SaidMeasureContext } from './SideBySide.tsx';
import { comparesTopologies, type Subject } from './store/subject.ts';

const topologyOf = ({ recording }: RunData): string | undefined => recording.scenario?.topology.id;

/** A run's picture under its live network. The two are exported as one figure. */
function ViewUnderInset(props: ComponentProps<typeof RunView> & { session: LiveSession }): ReactNode {
  const { session, run, topologyShape } = props;
  const [box, size] = usePlotSize();
  const inset = useRef<GetFigure>(null);
  const extendExport =
    (getPicture: GetFigure): GetFigure =>
    (room = exportSize(size, true)) =>
      inset.current ? stackUnderInset(inset.current, getPicture, room) : getPicture(room);
  return (
    <>
      <div ref={box} className="playground-inset">
        <RunView
          key={topologyOf(session.data)}
          {...{ session, run, topologyShape }}
          picture="network"
          exportRef={inset}
          toolbar={false}
          isInset
          compact
        />
      </div>
      <RunView {...props} extendExport={extendExport} />
    </>
  );
}

interface RunPaneProps extends LiveRun {
  /** 0 is the current run. */
  index: number;
  picture: Picture;
  subject?: Subject;
  /** The data of all runs on screen, so that their pictures share scales. */
  peers: readonly RunData[];
  editable?: boolean;
  onShape?: (shape: PictureShape) => void;
}

function PanePicture(props: RunPaneProps & { session: LiveSession; label: string }): ReactNode {
  const { index, subject, peers, session, label, onShape } = props;
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const { panel } = document.view;
  const topology = topologyOf(session.data);
  const showsTopology = comparesTopologies(subject);
  const lacksLinks = useStore(
    useController().clock.status,
    () => showsTopology && props.picture === 'environment' && !needsNetwork(session.data, panel),
  );
  const hasInset = use(InsetRoomContext) && lacksLinks;
  // Without room for the scene, the network keeps the inset's small discs, between which its links can be seen.
  const isInsetAlone = lacksLinks && !hasInset;
  const picture = showsTopology && !hasInset ? 'network' : props.picture;
  // An author's designs and ticked rows may be different topologies, which are each laid out by their own links.
  const hasOwnLayout =
    (showsTopology || hasOwnDesigns(document)) && (picture === 'network' || panel === DEGREE_PICTURE);
  const alikePeers = useMemo(
    () => (hasOwnLayout ? peers.filter((peer) => topologyOf(peer) === topology) : peers),
    [hasOwnLayout, peers, topology],
  );
  const layout = catalog
    .find(({ family }) => family === 'topology')
    ?.parts.find(({ id }) => id === topology)?.layout;
  const View = hasInset ? ViewUnderInset : RunView;
  return (
    <View
      // A graph of another kind must not inherit the positions of the last one.
      key={hasOwnLayout ? topology : undefined}
      {...{ picture, session, panel, onShape }}
      run={index}
      peers={alikePeers}
      caption={label}
      runName={label}
      hasPickers={index === 0 && !isInsetAlone}
      isInset={isInsetAlone}
      topologyShape={showsTopology ? { layout } : undefined}
      compact
    />
  );
}

export function RunPane(props: RunPaneProps): ReactNode {
  const { index, session, error, isOutdated, editable } = props;
  const label = useRunLabels()[index];
  const note = useRunNotes().at(index);
  const failure = useStore(useController().clock.status, () => session?.error) ?? error;
  const saidMeasure = use(SaidMeasureContext);
  const header = (
    <>
      <RunHeading run={index} name={label} note={note} editable={Boolean(editable)} />
      <PaneFigures key={label} run={index} saidMeasure={saidMeasure} />
    </>
  );
  return (
    <Pane
      label={label}
      run={index}
      header={header}
      caption={<LiveCaption run={index} />}
      error={failure}
      isOutdated={isOutdated}
    >
      {session && <PanePicture {...props} {...{ session, label }} />}
    </Pane>
  );
}
