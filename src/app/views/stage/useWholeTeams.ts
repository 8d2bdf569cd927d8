import { useState } from 'react';
import { shallow } from 'zustand/shallow';
import { keepWholeTeams } from './draw/flow/index.ts';
import type { Staged } from './store/player.ts';

/** By row: the latest task on stage that shows the whole team. */
export function useWholeTeams(replays: Staged['replays']): Staged['replays'] {
  const [teams, setTeams] = useState(replays);
  const latest = keepWholeTeams(teams, replays);
  if (shallow(latest, teams)) return teams;
  setTeams(latest);
  return latest;
}
