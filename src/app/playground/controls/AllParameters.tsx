import { ChevronDown, ChevronRight } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { showError } from '../../common/store/errors.ts';
import { SeedField } from '../../views/transport/SeedField.tsx';
import { useController } from '../context.ts';
import {
  type Family,
  isListFamily,
  modulesOf,
  ownerOf,
  type Parameter,
  parametersOf,
} from '../store/parameters.ts';
import { controlsOf, shownFamily } from '../store/presentation.ts';
import { currentSettings } from '../store/state.ts';
import { NamedControl } from './MainControls.tsx';
import { ModulePicker, RemoveModule } from './ModuleControls.tsx';
import { ParameterField } from './ParameterField.tsx';
import './allParameters.css';

const familyOrder: readonly Family[] = [
  'learner',
  'architecture',
  'protocol',
  'environment',
  'population',
  'topology',
  'network',
];

/** One module family, or one fault or mitigation. */
interface Group {
  path: string;
  name: string;
  /** The chosen module, or the kind of a fault or mitigation. */
  choice: string;
  /** Changes or removes the module. */
  picker: ReactNode;
  parameters: Parameter[];
}

function useGroups(): Group[] {
  const state = useStore(useController().store);
  const scenario = currentSettings(state);
  const modules = modulesOf(state.catalog, scenario);
  const families = familyOrder.flatMap((name) => state.catalog.filter(({ family }) => family === name));
  const chosen = families.map((section): Group => {
    const module = modules.find(({ path }) => path === section.family);
    return {
      path: section.family,
      name: section.label,
      choice: module?.description.label ?? 'None',
      picker: <ModulePicker section={section} scenario={scenario} />,
      parameters: module ? parametersOf(module) : [],
    };
  });
  const listed = modules
    .filter(({ family }) => isListFamily(family))
    .map(
      (module): Group => ({
        path: module.path,
        name: module.description.label,
        choice: module.family === 'faults' ? 'Fault' : 'Mitigation',
        picker: (
          <RemoveModule module={module} className="link">
            Remove
          </RemoveModule>
        ),
        parameters: parametersOf(module),
      }),
    );
  return [...chosen, ...listed];
}

/** A long list starts with at least this many, so that the groups under it stay in view. */
const LEADING_PARAMETERS = 3;

interface ParametersProps {
  parameters: Parameter[];
  /** The paths that come first and are never folded away. */
  featured: readonly string[];
  showsAll: boolean;
}

function Parameters({ parameters, featured, showsAll }: ParametersProps): ReactNode {
  const [isExpanded, setExpanded] = useState(false);
  const first = parameters.filter(({ path }) => featured.includes(path));
  const leading = Math.max(first.length, LEADING_PARAMETERS);
  const rest = parameters.length - leading;
  const canFold = rest > 1 && !showsAll;
  return (
    <>
      {[...new Set([...first, ...parameters])]
        .slice(0, canFold && !isExpanded ? leading : undefined)
        .map((parameter) => (
          <ParameterField key={parameter.path} {...parameter} joinsSliders />
        ))}
      {canFold && (
        <button
          type="button"
          className="link"
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          {isExpanded ? 'Fewer' : `${rest} more`}
        </button>
      )}
    </>
  );
}

/** Every module and parameter of the scenario, in groups, with a filter. */
export function AllParameters(): ReactNode {
  const controller = useController();
  const { store } = controller;
  const state = useStore(store);
  const { revealed } = state;
  const scenario = currentSettings(state);
  const groups = useGroups();
  const panel = useRef<HTMLDivElement>(null);
  const [query, setQuery] = useState('');
  // By group path: whether the user has opened or closed it. Absent: the default of `isUnfolded`.
  const [toggled, setToggled] = useState<Record<string, boolean | undefined>>({});
  // The group to which Search has led.
  const [searched, setSearched] = useState<string>();
  const featured = controlsOf(state.catalog, state.opened);
  // Without an example this panel opens first, so it shows the sliders that the document names.
  const namesSlider = (path: string): boolean =>
    state.opened.example === undefined && featured.some((one) => ownerOf(one) === path);
  // The scenario's main module starts unfolded, and so does a fault or mitigation that is added later.
  const [initialPaths] = useState(() => groups.map(({ path }) => path));
  const isUnfolded = (path: string): boolean =>
    toggled[path] ??
    (path === shownFamily(state.document) || namesSlider(path) || !initialPaths.includes(path));

  // Search sets `revealed` to a module or parameter. Its group is opened here, and the effect then focuses it.
  const revealedGroup = groups.find(
    ({ path }) => revealed !== null && [revealed, ownerOf(revealed)].includes(path),
  );
  if (revealedGroup && (query !== '' || searched !== revealedGroup.path || !toggled[revealedGroup.path])) {
    setQuery('');
    setSearched(revealedGroup.path);
    setToggled({ ...toggled, [revealedGroup.path]: true });
  }
  useEffect(() => {
    if (revealed === null) return;
    const element = panel.current?.querySelector(`[data-path="${revealed}"]`);
    element?.scrollIntoView({ block: 'center' });
    element?.querySelector<HTMLElement>('select, input, textarea')?.focus();
    store.setState({ revealed: null });
  }, [revealed, store]);

  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  const matches = (text: string): boolean => words.every((word) => text.toLowerCase().includes(word));
  const filtered = groups.flatMap((group) => {
    const title = `${group.name} ${group.choice}`;
    const parameters = group.parameters.filter(({ path, param }) =>
      matches(`${title} ${path} ${param.label} ${param.words ?? ''}`),
    );
    return parameters.length > 0 || matches(title)
      ? [{ ...group, parameters, picker: matches(title) && group.picker }]
      : [];
  });
  const [showsAgents, showsSeed] = ['Agents', 'Seed'].map(matches);
  return (
    <div ref={panel} className="all-parameters">
      <input
        type="search"
        className="input"
        aria-label="Find a parameter"
        placeholder="Find a parameter"
        value={query}
        onChange={(event) => setQuery(event.target.value)}
      />
      {showsAgents && <NamedControl path="agents" />}
      {filtered.map(({ path, name, choice, picker, parameters }) => {
        const isOpen = words.length > 0 || isUnfolded(path);
        return (
          <div
            key={path}
            className="all-parameters-group"
            role="group"
            aria-label={`${name} settings`}
            data-path={path}
          >
            <button
              type="button"
              aria-expanded={isOpen}
              disabled={words.length > 0}
              onClick={() => setToggled({ ...toggled, [path]: !isOpen })}
            >
              <strong>{name}</strong> <span className="muted">{!isOpen && choice}</span>
              {isOpen ? <ChevronDown /> : <ChevronRight />}
            </button>
            {isOpen && (
              <div
                className="playground-panel"
                onFocus={() => toggled[path] || setToggled({ ...toggled, [path]: true })}
              >
                {picker}
                <Parameters
                  parameters={parameters}
                  featured={featured}
                  showsAll={words.length > 0 || path === searched}
                />
              </div>
            )}
          </div>
        );
      })}
      {showsSeed && (
        <SeedField
          seed={scenario.seed}
          onSeed={(seed) => void controller.setParameter('seed', seed).catch(showError)}
        />
      )}
      <p className="muted" role="status">
        {filtered.length === 0 &&
          !showsAgents &&
          !showsSeed &&
          `No parameter of this scenario matches “${query}”.`}
      </p>
    </div>
  );
}
