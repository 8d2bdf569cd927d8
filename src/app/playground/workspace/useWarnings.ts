import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { findParameter, withLiveValues } from '../../../findings/document/parameters.ts';
import { hasKnownCause } from '../../../findings/runs/cause.ts';
import { showError } from '../../common/store/errors.ts';
import { withAgentNames } from '../../session/agentNames.ts';
import { useController, usePlayground, useSession } from '../context.ts';
import { editModeStore } from '../editNetwork/store/editMode.ts';
import { type PlacedWarning, placeWarning } from './store/warningPlaces.ts';

/** The engine's warnings about the settings at the playhead. A live change can end one, or cause one. */
export function useWarnings(): PlacedWarning[] {
  const session = useSession();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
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
  // Within a card's own controls, a workload that is too heavy is its subject, and the note of the cause says so.
  const unexplained = warnings.filter(({ owner }) => !isExplained || owner !== 'environment');
  // A fault or mitigation that is switched off needs no attention.
  const settings = withLiveValues(scenario, commands);
  const active = unexplained.filter(
    ({ owner }) => findParameter(catalog, settings, `${owner}.enabled`)?.value !== false,
  );
  return [...active, ...cautions]
    .filter(({ text }, index, all) => all.findIndex((other) => other.text === text) === index)
    .map((warning) =>
      placeWarning(catalog, scenario, { ...warning, text: withAgentNames(warning.text, names) }),
    );
}
