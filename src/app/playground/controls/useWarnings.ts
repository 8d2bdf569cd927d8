import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { withLiveValues } from '../../../document/parameters.ts';
import { hasKnownCause } from '../../../findings/runs/cause.ts';
import { showError } from '../../common/store/errors.ts';
import { withAgentNames } from '../../session/agentNames.ts';
import { useController, usePlayground, useRunLabels, useSession } from '../context.ts';
import { editModeStore } from '../editors/network/store/editMode.ts';
import {
  nameFaultWarnings,
  needsAttention,
  type PlacedWarning,
  placeWarning,
} from './store/warningPlaces.ts';
import { findOptionAt } from '../../../document/rows.ts';

/** The engine's warnings about the settings at the playhead. A live change can end one, or cause one. */
export function useWarnings(): PlacedWarning[] {
  const session = useSession();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const runs = usePlayground('runs');
  const labels = useRunLabels();
  const { scenario, commands } = document;
  const isExplained = useMemo(() => hasKnownCause(catalog, document, 0), [catalog, document]);
  const { time } = useStore(useController().clock.status);
  const change = commands.findLast((command) => command.do === 'set' && command.time <= time);
  const [latest, setLatest] = useState({ session, warnings: session.warnings });
  useEffect(() => {
    if (change)
      session.readWarnings().then((warnings) => warnings && setLatest({ session, warnings }), showError);
  }, [session, change]);
  // A network that is still being drawn is often disconnected or too small.
  const isEditing = useStore(editModeStore, ({ finish }) => finish !== null);
  if (isEditing) return [];

  const { warnings } = change && latest.session === session ? latest : session;
  const { notes, names } = session.data.recording;
  const cautions = notes.filter(({ kind }) => kind === 'caution');
  const settings = withLiveValues(scenario, commands);
  const ofRivals = document.pinned.map(({ linked }, i) =>
    linked ? runs[i + 1]?.session?.warnings : undefined,
  );
  // A network that a row offers is meant as it is, even if it has no links.
  const isMeant = findOptionAt(catalog, document.display, settings, 'topology') !== undefined;
  const active = nameFaultWarnings([warnings, ...ofRivals], labels).filter(
    (warning) =>
      !(isMeant && warning.owner === 'topology') && needsAttention(catalog, settings, warning, isExplained),
  );
  return [...active, ...cautions]
    .filter(({ text }, index, all) => all.findIndex((other) => other.text === text) === index)
    .map((warning) =>
      placeWarning(
        catalog,
        scenario,
        { ...warning, text: withAgentNames(warning.text, names) },
        document.display,
      ),
    );
}
