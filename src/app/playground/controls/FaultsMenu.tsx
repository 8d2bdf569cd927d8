import { Zap } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { focusMainView } from '../../common/focus.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { Menu } from '../../common/Menu.tsx';
import { MenuGroup, MenuItem } from '../../common/MenuItems.tsx';
import { showError } from '../../common/store/errors.ts';
import { canTakeEffect, partitionFrom } from '../../session/genericCommands.ts';
import type { RunData } from '../../session/runData.ts';
import { useController, useOptionalSession } from '../context.ts';
import { editModeStore } from '../editors/network/store/editMode.ts';
import { useAllows } from '../host.ts';
import { findLeader } from './store/leader.ts';

const loadReachNote = async () => (await import('../picture/ReachNote.tsx')).ReachNote;
const loadModuleList = async () => (await import('./ModuleList.tsx')).ModuleList;
const loadSchedule = async () => (await import('../playback/schedule/ScheduleDialog.tsx')).ScheduleDialog;

const HEAL_HELP = 'Restore all cut, slowed and partitioned links';

/** Restores the network. Null while nothing is cut or slowed, or where actions are not allowed. */
function useHeal(): (() => void) | null {
  const controller = useController();
  const data = useOptionalSession()?.data;
  const isDamaged = useStore(controller.clock.status, ({ time }) => {
    if (!data) return false;
    const { links, agents, groups } = data.linksAt(time);
    return links.length > 0 || agents.length > 0 || groups !== null;
  });
  return useAllows('actions') && isDamaged
    ? () => void controller.send({ do: 'heal' }).catch(showError)
    : null;
}

/** Appears on the picture while something is cut. The network editor has its own. */
export function HealButton(): ReactNode {
  const heal = useHeal();
  const isEditing = useStore(editModeStore, ({ finish }) => finish !== null);
  if (!heal || isEditing) return null;
  const onClick = (): void => {
    heal();
    focusMainView();
  };
  return (
    <button type="button" className="button playground-heal" title={HEAL_HELP} onClick={onClick}>
      Heal
    </button>
  );
}

/** Everything that breaks or protects the system. `canAddModules` is false where a lesson or embed names the controls. */
export function FaultsMenu({ canAddModules }: { canAddModules: boolean }): ReactNode {
  const controller = useController();
  const data = useOptionalSession()?.data;
  const heal = useHeal();
  const canAct = useAllows('actions');
  const canSchedule = useAllows('document') && canAct;
  const canPartition = canAct && data && data.n > 1 && canTakeEffect(data.recording, { do: 'partition' });
  const isComparing = useStore(controller.store, ({ document }) => document.pinned.length > 0);
  const [isScheduling, setScheduling] = useState(false);
  if (!canPartition && !canAddModules) return null;
  function partition(run: RunData): void {
    const { selection } = controller.state;
    const first = selection?.kind === 'agent' ? selection.agent : findLeader(run, controller.clock.time);
    controller.send(partitionFrom(run.n, first ?? 0)).catch(showError);
  }
  const rows = (
    <>
      <div className="menu-section">
        {canPartition && (
          <MenuItem
            label="Partition the network"
            help="Split it in two, with the selected agent, or else the leader, in the smaller half"
            keywords="fault, split, cut"
            onSelect={() => partition(data)}
          />
        )}
        {canPartition && isComparing && (
          <Lazy
            load={loadReachNote}
            props={{ run: 0, command: { do: 'partition' }, className: 'playground-menu-note muted' }}
          />
        )}
        {heal && <MenuItem label="Heal the network" help={HEAL_HELP} onSelect={heal} />}
        {canSchedule && (
          <MenuItem
            label="Schedule"
            help="Schedule a crash or another action"
            keywords="fault, crash, partition, timeline"
            onSelect={() => setScheduling(true)}
          />
        )}
      </div>
      {canAddModules && (
        <div className="menu-section">
          <MenuGroup label="Add fault">
            <Lazy load={loadModuleList} props={{ family: 'faults' }} />
          </MenuGroup>
          <MenuGroup label="Add mitigation">
            <Lazy load={loadModuleList} props={{ family: 'remedies' }} />
          </MenuGroup>
        </div>
      )}
    </>
  );
  const label = (
    <>
      <Zap /> Faults
    </>
  );
  return (
    <>
      <Menu label={label} className="button playground-faults" command={{ label: 'Faults' }} rows={rows} />
      {isScheduling && (
        <Lazy load={loadSchedule} props={{ chosenKey: '', onClose: () => setScheduling(false) }} />
      )}
    </>
  );
}
