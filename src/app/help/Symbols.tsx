import type { ReactNode } from 'react';
import { OVERLOOKED, PROPAGATED, STATE_LOST } from '../../engine/contract/results.ts';
import { RIGHT, WRONG } from '../../engine/contract/work.ts';
import type { LegendItem } from '../views/drawing/draw/legend.ts';
import { BLUE, mix, OCHRE, ORANGE, type Palette } from '../views/drawing/draw/palette.ts';
import { resultStyle, tileLegendItem } from '../views/timeline/activities.ts';
import { Swatch } from '../views/drawing/Legend.tsx';
import { usePalette } from '../views/drawing/usePalette.ts';

type ExplainedSymbol = LegendItem & { meaning: string };

const stepMeanings: [number, string][] = [
  [RIGHT, 'A task step or request with the right result.'],
  [WRONG, 'The error arose in this step.'],
  [PROPAGATED, 'Wrong because one of its inputs was wrong.'],
  [STATE_LOST, 'Wrong because the state left by the previous step was lost.'],
  [OVERLOOKED, 'No agent worked on this step.'],
];

function symbolGroups(palette: Palette): Record<string, ExplainedSymbol[]> {
  const { series, live, ink, soft, muted, paper } = palette;
  const blue = series[BLUE];
  const paleBlue = mix(paper, blue, 0.2);
  return {
    'Network view': [
      {
        label: 'Agent',
        mark: 'symbol',
        colour: blue,
        meaning: 'Colour and shape show the state chosen under Colour. Select an agent to inspect it.',
      },
      {
        label: 'Numeric state',
        mark: 'ramp',
        colour: blue,
        secondColour: paleBlue,
        meaning: 'A stronger colour is a higher value.',
      },
      {
        label: 'Size',
        mark: 'sizes',
        colour: soft,
        meaning: 'The value chosen under Size, such as the degree.',
      },
      {
        label: 'State in the node',
        mark: 'arc',
        colour: soft,
        meaning:
          'Numbers, arcs, dots and slices show what an agent knows or waits for. The legend names each.',
      },
      {
        label: 'Crashed agent',
        mark: 'crashed',
        colour: soft,
        meaning: 'It neither sends nor receives until it recovers.',
      },
      {
        label: 'Byzantine agent',
        mark: 'symbol',
        symbol: 'triangle',
        colour: series[ORANGE],
        meaning: 'It lies, delays, stays silent or sends conflicting messages.',
      },
      {
        label: 'Cut off',
        mark: 'line',
        dash: [2, 4],
        colour: series[ORANGE],
        meaning: 'A cut link, or a ring around an isolated agent. The sides of a partition are shaded.',
      },
      {
        label: 'Slowed',
        mark: 'line',
        dash: [7, 3],
        colour: series[OCHRE],
        meaning: 'A link or an agent with increased latency.',
      },
      {
        label: 'Link',
        mark: 'line',
        colour: muted,
        meaning: 'An edge of the topology. A complete graph shows the links that carry traffic.',
      },
      {
        label: 'Message',
        mark: 'arrow',
        colour: live,
        meaning:
          'Points from sender to receiver, or is a dot with a tail in a larger graph. Its colour and arrowhead show the message type, and a reply is hollow. Fast messages are slowed during playback to stay visible.',
      },
      {
        label: 'Wrong or malicious message',
        mark: 'comet',
        head: 'burst',
        colour: series[ORANGE],
        meaning:
          'It is forged, carries an error or comes from an agent that lies. As an arrow, it has a star for its head.',
      },
      {
        label: 'Dropped message',
        mark: 'cross',
        colour: ink,
        meaning: 'Lost to packet loss, a partition, a crash or your own action.',
      },
    ],
    'Sequence diagram': [
      {
        label: 'Role or activity',
        mark: 'box',
        colour: blue,
        meaning: 'Each agent has a row, and time runs to the right. A band shows what the agent is doing.',
      },
      {
        label: 'Message',
        mark: 'arrow',
        colour: series[OCHRE],
        meaning: 'Runs from departure to arrival. Select it to read or drop it.',
      },
    ],
    'Environment view': stepMeanings.map(([result, meaning]) => ({
      ...tileLegendItem(resultStyle(result), palette),
      meaning,
    })),
    Charts: [
      {
        label: 'Current run',
        mark: 'line',
        colour: blue,
        meaning: 'Each compared run has its own colour and dash pattern.',
      },
      { label: 'Now', mark: 'symbol', colour: live, meaning: 'The latest value of the running simulation.' },
      {
        label: 'Shaded band',
        mark: 'box',
        colour: paleBlue,
        meaning: 'The 95% confidence interval of the mean over several seeds.',
      },
      {
        label: 'Vertical marker',
        mark: 'line',
        dash: [2, 3],
        colour: soft,
        meaning: 'You changed a live parameter or acted on an agent at this time.',
      },
      {
        label: 'Map cell',
        mark: 'box',
        colour: series[OCHRE],
        meaning: 'One combination of two parameters, coloured by the design that wins there.',
      },
    ],
  };
}

/** The Help page that explains the colours and symbols of every view. */
export function Symbols(): ReactNode {
  const palette = usePalette();
  return (
    <>
      <h1>Colours and symbols</h1>
      <p>
        Pink marks what is in flight. The legend under each view names the states and message types of the
        current scenario.
      </p>
      {Object.entries(symbolGroups(palette)).map(([group, symbols]) => (
        <section key={group}>
          <h2>{group}</h2>
          <dl>
            {symbols.map((symbol) => (
              <div key={symbol.label}>
                <dt>
                  <span className="help-swatch">
                    <Swatch item={symbol} />
                  </span>
                  {symbol.label}
                </dt>
                <dd>{symbol.meaning}</dd>
              </div>
            ))}
          </dl>
        </section>
      ))}
    </>
  );
}
