/** One folding group of All parameters: its module's menu, editor and parameters. */
import { ChevronDown, ChevronRight } from 'lucide-react';
import { Fragment, type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { isListFamily } from '../../../document/parameters.ts';
import { switchesOf } from '../../../document/switches.ts';
import { bringIntoView } from '../../common/hostPage.ts';
import { useController } from '../context.ts';
import { EditorButton } from '../editors/EditorButton.tsx';
import { type RunParameter, settingsOfRun } from '../store/state.ts';
import { ContrastNote } from './ContrastNote.tsx';
import { Reason } from './IdleNote.tsx';
import { RemoveModule, useScrollIfAdded } from './ModuleControls.tsx';
import { ModulePicker } from './ModulePicker.tsx';
import { MainField, ParameterField } from './ParameterField.tsx';
import type { Group } from './store/parameterGroups.ts';
import { Switch } from './Switches.tsx';
import { WarningsAt } from './Warnings.tsx';

/** A parameter has the same control here as beside the picture. */
function Field(parameter: RunParameter): ReactNode {
  const { path, run } = parameter;
  const display = useStore(useController().store, ({ document }) => document.display);
  const own = run === 0 ? switchesOf(display).find((one) => one.path === path) : undefined;
  if (own) {
    const kind = display?.obstacles?.some((one) => one === own) ? 'obstacle' : 'remedy';
    return (
      <div className="switches-alone" data-path={path}>
        <Switch one={own} kind={kind} />
      </div>
    );
  }
  return display?.sliderStops?.[path] ? (
    <MainField {...parameter} />
  ) : (
    <ParameterField {...parameter} joinsSliders />
  );
}

export const Fields = ({ parameters }: { parameters: RunParameter[] }): ReactNode =>
  parameters.map((parameter) => (
    <Fragment key={`${parameter.run} ${parameter.path}`}>
      <Field {...parameter} />
      <ContrastNote run={parameter.run} path={parameter.path} />
    </Fragment>
  ));

/** A long list starts with at least this many, so that the groups under it stay in view. */
const LEADING_PARAMETERS = 3;

interface ParametersProps {
  parameters: RunParameter[];
  /** The paths that follow the module's leading parameters, and are never folded away either. */
  featured: readonly string[];
  showsAll: boolean;
}

function Parameters({ parameters, featured, showsAll }: ParametersProps): ReactNode {
  const leading = parameters.filter(({ param }) => param.leads);
  const first = new Set([...leading, ...parameters.filter(({ path }) => featured.includes(path))]);
  const shownCount = Math.max(first.size, leading.length + 1, LEADING_PARAMETERS);
  const foldedCount = parameters.length - shownCount;
  // A list that starts whole stays whole when a choice brings further parameters.
  const [isExpanded, setExpanded] = useState(foldedCount <= 1);
  const canFold = foldedCount > 1 && !showsAll;
  const ordered = [...new Set([...first, ...parameters])];
  return (
    <>
      <Fields parameters={canFold && !isExpanded ? ordered.slice(0, shownCount) : ordered} />
      {canFold && (
        <button
          type="button"
          className="link"
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          {isExpanded ? 'Fewer' : `${foldedCount} more`}
        </button>
      )}
    </>
  );
}

interface Folding {
  isOpen: boolean;
  /** Absent while the filter keeps everything open. */
  onToggle?: () => void;
}

export function Heading({
  name,
  choice,
  isOpen,
  onToggle,
}: Pick<Group, 'name' | 'choice'> & Folding): ReactNode {
  return (
    <button type="button" aria-expanded={isOpen} disabled={!onToggle} onClick={onToggle}>
      <strong>{name}</strong> <span className="muted">{!isOpen && choice}</span>
      {isOpen ? <ChevronDown /> : <ChevronRight />}
    </button>
  );
}

interface ParameterGroupProps extends Folding, Omit<ParametersProps, 'parameters'> {
  group: Group;
  /** It stands under "Not used here". */
  isUnused: boolean;
  /** The user focuses or changes one of its controls. */
  onUse: () => void;
  onOpenEditor: () => void;
}

export function ParameterGroup(props: ParameterGroupProps): ReactNode {
  const { group, isOpen, isUnused, onToggle, onUse, onOpenEditor, featured, showsAll } = props;
  const { path, name, choice, section, module, run, parameters, reason, isPartial } = group;
  const { state } = useController();
  const element = useScrollIfAdded(path);
  // A choice that puts the family to use moves its group up, and the view follows the menu.
  useEffect(() => {
    if (!isUnused) bringIntoView(element.current?.querySelector(':focus'));
  }, [isUnused, element]);
  const isListed = isListFamily(section.family);
  return (
    <div
      ref={element}
      className="all-parameters-group"
      role="group"
      aria-label={`${name} settings`}
      data-path={path}
      data-unused={isUnused}
    >
      <Heading {...{ name, choice, isOpen, onToggle }} />
      <Reason text={reason} />
      {isOpen && (
        <div className="playground-panel" onFocus={onUse} onChange={onUse}>
          {!isPartial && !isListed && (
            <ModulePicker {...{ section, run }} scenario={settingsOfRun(state, run)} />
          )}
          {run === 0 && reason === null && <EditorButton family={section.family} onOpen={onOpenEditor} />}
          <Parameters key={`${module?.choice.id} ${showsAll}`} {...{ parameters, featured, showsAll }} />
          {!isPartial && isListed && module && (
            <RemoveModule module={module} className="link">
              Remove
            </RemoveModule>
          )}
        </div>
      )}
      <WarningsAt path={path} />
    </div>
  );
}
