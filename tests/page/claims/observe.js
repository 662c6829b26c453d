// What the page shows at a moment of a run, as plain data: passages of English, and the marks that
// the pen draws. This is the only file of this folder that imports the page.

import assert from 'node:assert/strict';
import * as graph from '../../../www/algorithms/generals/graph/view.js';
import { inboxContent } from '../../../www/algorithms/generals/inbox-view.js';
import { treePicture } from '../../../www/algorithms/generals/report-tree.js';
import { DEFAULT_TABLE } from '../../../www/algorithms/gossip/table/model.js';
import { view as paymentTable } from '../../../www/algorithms/gossip/table/view.js';
import * as votes from '../../../www/algorithms/neighbours/diagram.js';
import { followedNode } from '../../../www/store/followed-node.js';
import { eventText } from '../../../www/ui/events.js';
import { runTitle } from '../../../www/ui/names.js';
import { plainText } from '../../../www/ui/values.js';
import { comparisonCaption } from '../../../www/views/comparison.js';
import { drawSpacetime } from '../../../www/views/spacetime/draw.js';
import { spacetimeFigure } from '../../../www/views/spacetime/figure.js';
import { layOutSpacetime } from '../../../www/views/spacetime/layout.js';
import * as spacetime from '../../../www/views/spacetime/view.js';
import { describeNode, drawFrame, buildFrame, layOut } from '../../../www/views/stage/frame.js';
import { drawLegend, LEGEND_HEIGHT, stageLegend } from '../../../www/views/stage/legend.js';
import { buildScene, fromLayers } from '../../../www/views/stage/scene.js';
import { allowedGestures, targetsOf } from '../../../www/views/stage/targets.js';
import { entryHeadline } from '../../../www/views/story/headline.js';
import { messagesText, storyList } from '../../../www/views/story/list.js';
import { shownEntry, displayedStory } from '../../../www/views/story/displayed.js';
import { badges } from '../../../www/views/verdicts.js';
import { reportTree } from '../support/core.js';
import { inspect, sentenceIn, storeAt, textOf } from '../support/store.js';
import { markupOf } from '../support/template.js';

/** @import { Pen, Point } from '../../../www/draw/pen.js' */
/** @import { State } from '../../../www/store/state.js' */
/** @import { Store } from '../../../www/store/store.js' */
/** @import { Frame } from '../../../www/views/stage/scene.js' */
/** @import { Run } from '../../../www/trace/run.js' */

/**
 * One or more sentences that are shown together.
 * @typedef {object} Passage
 * @property {string} view `title`, `story`, `headline`, `badge`, `event`, `details`, `description` (for screen
 *   readers), `legend`, `caption`, or the name of a picture
 * @property {string} text
 * @property {string} [shownText] the text before terms.js has replaced the names in it
 * @property {number} tick the moment that it speaks of
 * @property {number} [node] that it is about
 * @property {number} [message] that it is about
 * @property {number} [row] of the event that it is about
 * @property {string} [label] beside an entry of the Story: its round or time
 * @property {string} [verdict] the colour of a badge
 * @property {number | null} [followed] that of its moment
 * @property {Mark} [mark] in a picture; in a legend, the first mark of its symbol
 * @property {boolean} [isTaken] an oracle has checked it as a whole
 */
/**
 * A text or a painted path. Its position is that of the text, or the middle of the path.
 * @typedef {Point & { style: string, text?: string, data: Record<string, any>, opacity: number,
 *   points: Point[], moves: number, hue?: string, isTaken?: boolean }} Mark `data` merges that of all groups around
 *   it. `moves` counts the separate lines or polygons of its path. terms.js adds the `hue` of a named value
 */
/**
 * A button that chooses what a faulty node says.
 * @typedef {{ node: number, round: number, subject: string, text: string }} Toggle `text` is its
 *   receiver, or "To all", and its value
 */
/**
 * The table that a stage offers to screen readers.
 * @typedef {object} SpokenTable
 * @property {string} caption
 * @property {{ text: string, target?: string }[][]} rows none if it is hidden. A cell with a `target`
 *   is a button
 * @property {string} summary the paragraph below it
 */
/**
 * @typedef {object} Moment
 * @property {number} tick
 * @property {State['selection']} selection
 * @property {number[]} [branch] the path of the selected branch of OM(m)
 * @property {string} [layout] the stage option
 * @property {number} [follow] the stage option
 * @property {string} [form] the stage option
 * @property {number} [around] the stage option
 * @property {number | null} followed the node whose viewpoint the page has chosen to show
 * @property {Passage[]} story all its entries
 * @property {Passage[]} passages all that are new at this moment
 * @property {Record<string, Mark[]>} pictures `stage` and `spacetime`, and perhaps `diagram` and `tree`
 * @property {string[][]} paymentTable the cells of the table of payments
 * @property {string[][]} arrivals the payments of nodes 0 and 1, as they are listed below that table
 * @property {Mark[]} figure the exported space-time diagram; empty before the end of the run
 * @property {Toggle[]} toggles in the Details of the nodes
 * @property {{ verdict?: string, label?: string }} summary the one verdict of a side of a comparison
 * @property {number[]} [travelling] the messages on the stage
 * @property {Point[]} nodes their positions on the stage
 * @property {number} [width] of the stage, in px
 * @property {string[]} [visibleLegend] the texts of the legend that fit below a stage that follows a node
 * @property {Record<string, string>} hints what the stage says about a target under the mouse, by name
 * @property {SpokenTable} [spokenTable]
 */

const STAGE_SIZES = [
  { width: 1060, height: 640 },
  { width: 1060, height: 640 },
  { width: 720, height: 330 },
  { width: 390, height: 311 },
];
const PANEL = { width: 700, height: 720 };
const NO_PICTURES = {
  pictures: {},
  paymentTable: [],
  arrivals: [],
  figure: [],
  toggles: [],
  summary: {},
  nodes: [],
  hints: {},
};

/**
 * Whether only the headline, the Story and the badges of an algorithm have oracles.
 * @param {{ algorithm: string }} run
 */
export const isOnlyNarrated = ({ algorithm }) => ['gossip', 'ben-or'].includes(algorithm);

/**
 * @param {(pen: Pen) => void} draw
 * @returns {Mark[]} in the order of drawing
 * @throws if nothing is drawn, because most checks would pass for an empty picture
 */
export function marksOf(draw) {
  /** @type {Mark[]} */
  const marks = [];
  let group = { x: 0, y: 0, scale: 1, opacity: 1, data: {} };
  /** @type {Point[]} */
  let path = [];
  let moves = 0;
  /** @param {...number} pairs of coordinates */
  function add(...pairs) {
    const { x, y, scale } = group;
    for (let i = 0; i < pairs.length; i += 2)
      path.push({ x: x + scale * pairs[i], y: y + scale * pairs[i + 1] });
    return pen;
  }
  /**
   * @param {string} style
   * @param {string} [text]
   */
  function paint(style, text) {
    const middle = (/** @type {'x' | 'y'} */ axis) =>
      path.reduce((sum, point) => sum + point[axis], 0) / path.length;
    const { data, opacity } = group;
    if (path.length > 0)
      marks.push({
        style,
        text,
        data,
        opacity,
        points: path,
        moves,
        x: middle('x'),
        y: middle('y'),
      });
    [path, moves] = [[], 0];
  }
  /** @type {Pen} */
  const pen = {
    move(x, y) {
      moves += 1;
      return add(x, y);
    },
    line: add,
    curve: (...points) => add(...points.slice(-2)),
    bend: (...points) => add(...points.slice(-2)),
    rect: (x, y, width, height) => add(x, y, x + width, y + height),
    ellipse: (x, y, rx, ry = rx) => add(x - rx, y - ry, x + rx, y + ry),
    shape: () => add(0, 0),
    close: () => pen,
    paint: (style) => paint(style),
    text: (text, x, y, style) => text && add(x, y) && paint(style, normalized(text)),
    group({ x = 0, y = 0, scale = 1, opacity = 1, data }, body) {
      const outer = group;
      group = {
        x: outer.x + x * outer.scale,
        y: outer.y + y * outer.scale,
        scale: outer.scale * scale,
        opacity: outer.opacity * opacity,
        data: { ...outer.data, ...data },
      };
      body(pen);
      group = outer;
    },
    cached: (_key, _box, body) => body(pen),
  };
  draw(pen);
  assert.ok(marks.length > 0, 'nothing was drawn');
  return marks;
}

/** @param {string} text */
const normalized = (text) => text.replace(/\s+/g, ' ').trim();

/**
 * The text of some markup, without its controls. A fact reads "label: value", and the cells of a row
 * of a table are joined by " | ".
 * @param {string} markup
 */
const textIn = (markup) =>
  normalized(
    markup
      .replace(/<(select|svg|label)\b.*?<\/\1>|<section class="part faults.*?<\/section>/gs, '')
      .replace(/<span (class="order-letter" )?aria-hidden="true">.*?<\/span\s*>/gs, '')
      .replace(/<\/dt>/g, ': ')
      .replace(/<\/t[hd]>\s*(?=<t[hd])/g, ' | ')
      .replace(/<\/?(b|span|code|button)\b[^>]*>/g, '')
      .replace(/<[^>]*>/g, ' '),
  );

/**
 * @param {Store} store
 * @returns {Passage[]}
 */
function storyIn(store) {
  const story = displayedStory(store.state(), store.run());
  // An entry that is not listed can still be a headline, so it is checked too.
  const withRepeats = story.map((entry) => ({ ...entry, isRepeat: false }));
  const items = markupOf(storyList(store, withRepeats)).matchAll(
    /class="story-text">(.*?)<span class="story-time">(.*?)<\/span>/gs,
  );
  return Array.from(items, ([, text, label], i) => ({
    view: 'story',
    text: textIn(text),
    tick: story[i].tick,
    label: normalized(label),
  }));
}

/**
 * The headline speaks of the moment of the Story's entry if it repeats that entry, and otherwise of
 * the present.
 * @param {Store} store
 * @returns {Passage}
 */
function headlineIn(store) {
  const text = normalized(sentenceIn(store));
  const entry = shownEntry(store.state(), store.run());
  const isEntry = entry && normalized(textOf(entry)).startsWith(text);
  return { view: 'headline', text, tick: isEntry ? entry.tick : store.state().now };
}

/**
 * The inbox or the tree of a general, as the tab "Details" shows it.
 * @param {import('../../../www/views/stage/scene.js').Scene} scene
 * @param {number} node
 */
function reportsOf(scene, node) {
  const { algorithm, family, settings, n } = scene.trace.header;
  if (family !== 'generals' || algorithm === 'om-all' || node === 0 || n === 1) return {};
  const tree = algorithm === 'om' && Number(settings.m) > 1 ? reportTree(scene.now, node) : null;
  return {
    text: textIn(markupOf(inboxContent(scene, node, tree, PANEL.height))),
    tree: tree && marksOf(treePicture(scene, tree, PANEL).draw),
  };
}

/** @param {Run} run */
const hasExecutionGraph = ({ trace, ui }) =>
  trace.header.family === 'generals' && Boolean(ui.views?.diagram);

/**
 * @param {Store} store
 * @param {Run} run
 * @returns {Record<string, Mark[]>}
 */
function diagramsIn(store, run) {
  const { family, has_messages: hasMessages } = run.trace.header;
  const view = hasExecutionGraph(run) ? graph : family === 'votes' ? votes : undefined;
  const diagram = view?.picture(store, PANEL);
  const request = /** @type {const} */ ({ timeScaleKind: 'events', zoom: 0, scrollPosition: 0 });
  const scrolled = layOutSpacetime(run, PANEL, request).along(store.state().now) - PANEL.height / 2;
  const layout = layOutSpacetime(run, PANEL, { ...request, scrollPosition: Math.max(0, scrolled) });
  const scene = spacetime.buildSpacetimeScene(store, run);
  return {
    ...(diagram && { diagram: marksOf(diagram.draw) }),
    ...(hasMessages && { spacetime: marksOf((pen) => drawSpacetime(pen, scene, layout)) }),
  };
}

/**
 * The view of the payments: the cells of its table, two nodes' orders of arrival, and its other texts.
 * @param {Store} store
 * @param {Run} run
 */
function paymentsIn(store, run) {
  const hasTable = run.trace.header.family === 'payments' && run.ui.views?.diagram?.(run);
  const state = { ...store.state(), table: DEFAULT_TABLE, names: [], change() {} };
  const markup = hasTable ? markupOf(paymentTable(state, run)) : '';
  const tables = /<table\b.*?<\/table>/gs;
  const [cells = [], orders = []] = (markup.match(tables) ?? []).map((table) =>
    (table.match(/<tr\b.*?<\/tr>/gs) ?? []).map((row) => textIn(row).split(/ ?\| ?/)),
  );
  const arrivals = orders.map((row) => row.slice(1));
  return { cells, arrivals, text: textIn(markup.replace(tables, '')) };
}

/**
 * @param {Store} store
 * @param {number} node
 * @returns {Toggle[]}
 */
function togglesIn(store, node) {
  const markup = inspect(store, { kind: 'node', id: node });
  const [section = ''] = markup.match(/<section class="part faults lies".*?<\/section>/s) ?? [];
  // Without a choice, the first round is shown.
  return section
    .split('lie-round')
    .slice(1)
    .flatMap((part) => {
      const round = Number(part.match(/Round (\d+)/)?.[1]);
      return part.split('<legend>').flatMap((group, i) =>
        Array.from(group.matchAll(/<button\b.*?<\/button\s*>/gs), ([button]) => ({
          node,
          round,
          subject: i > 0 ? textIn(group.split('</legend>')[0]) : '',
          text: textIn(button),
        })),
      );
    });
}

/**
 * The notes about the faults of a message, which stand among the controls of its Details.
 * @param {Store} store
 * @param {number} id
 */
function appliedFaultsIn(store, id) {
  const notes = inspect(store, { kind: 'message', id }).match(/<p [^>]*data-applied.*?<\/p>/gs);
  return textIn(notes?.join(' ') ?? '');
}

/**
 * @param {Frame} frame
 * @returns {SpokenTable | undefined}
 */
function spokenTableOf(frame) {
  const guarded = fromLayers(frame, 'describe')[0];
  if (!guarded) return undefined;
  // A table is guarded against updates, but the note about a missing stage is not.
  const [, render] = guarded.values;
  const markup = markupOf(render ? render() : guarded);
  /** @type {(tag: string, outer?: string) => string[]} */
  const elements = (tag, outer = markup) =>
    outer.match(new RegExp(String.raw`<${tag}\b.*?</${tag}\s*>`, 'gs')) ?? [];
  const rows = elements('tr').map((row) =>
    elements('t[hd]', row).map((cell) => ({
      text: textIn(cell),
      target: cell.match(/data-target=(\S+)/)?.[1],
    })),
  );
  return {
    caption: textIn(elements('caption').join(' ')),
    rows: markup.includes('?hidden=true') ? [] : rows,
    summary: textIn(elements('p').join(' ')),
  };
}

/** @param {Frame} frame */
function visibleLegendOf(frame) {
  const size = { width: frame.layout.size.width, height: LEGEND_HEIGHT };
  if (stageLegend(frame).length === 0) return [];
  return marksOf((pen) => drawLegend(pen, stageLegend(frame), size)).flatMap(
    ({ text }) => text ?? [],
  );
}

/**
 * What to look at in one moment.
 * @typedef {object} Visit
 * @property {number} tick
 * @property {State['selection']} selection
 * @property {number[]} [branch]
 * @property {string} [layout]
 * @property {number} [follow]
 * @property {string} [form]
 * @property {number} [around]
 * @property {number} size the index of a size of the stage; any whole number
 * @property {number[]} nodes whose Details and descriptions are read
 * @property {number[]} messages whose Details are read
 * @property {number[]} rows of the events whose sentences are read
 */

/**
 * Opens a scenario. The core keeps only its last run, so visit it before opening another.
 * @param {string} scenario
 * @returns {(visit: Visit) => Moment}
 */
export function open(scenario) {
  const opened = storeAt(scenario, 0);
  const run = /** @type {Run} */ (opened.run());
  /** @type {Map<number | null, Passage[]>} by the followed node */
  const stories = new Map();
  return ({
    tick,
    selection,
    branch,
    layout,
    follow,
    form,
    around,
    size,
    nodes,
    messages,
    rows,
  }) => {
    const options = {
      branch: branch?.join('-'),
      layout,
      follow: follow?.toString(),
      form,
      around: around?.toString(),
    };
    const state = { ...opened.state(), now: tick, selection, stage: options, playing: false };
    const store = { ...opened, state: () => state };
    const followed = followedNode(state, run);
    const story = stories.get(followed) ?? storyIn(store);
    stories.set(followed, story);
    /** @type {(view: string, text: string, about?: Partial<Passage>) => Passage} */
    const passage = (view, text, about) => ({ view, text: normalized(text), tick, ...about });
    const narration = [
      headlineIn(store),
      ...(tick === state.ticks ? run.ui.story(run, followed) : []).map((entry) =>
        passage('headline', textOf(entryHeadline(entry)), { tick: entry.tick }),
      ),
      passage('story', messagesText(run)),
      ...badges(run, tick).map(({ label, help, verdict }) =>
        passage('badge', `${label}: ${help}`, { verdict }),
      ),
    ];
    if (isOnlyNarrated(run.trace.header))
      return { ...NO_PICTURES, tick, selection, followed, story, passages: narration };
    // The first size stands for a figure or a frame without controls.
    const scene = { ...buildScene(run, state), gestures: allowedGestures(state, size > 0) };
    const frame = buildFrame(scene, layOut(scene, STAGE_SIZES[size % STAGE_SIZES.length]));
    /** @type {(kind: 'node' | 'message', id: number) => Passage} */
    const details = (kind, id) =>
      passage('details', textIn(inspect(store, { kind, id })), { [kind]: id });
    const node = selection?.kind === 'node' ? selection.id : 1;
    const { text = '', tree } = reportsOf(scene, node);
    const payments = paymentsIn(store, run);
    const comparison = { scenario, parsed: state.preview?.parsed ?? undefined, runs: [run, run] };
    const side = comparisonCaption({ ...state, comparison }, 1);
    const passages = [
      ...narration,
      passage('comparison', side.name),
      passage('headline', plainText(side.text ?? '')),
      passage('title', runTitle(state)),
      ...rows.map((row) =>
        passage('event', plainText(eventText(run, row)), { row, tick: run.trace.events.time[row] }),
      ),
      ...nodes.map((id) => details('node', id)),
      ...nodes.map((id) => passage('description', describeNode(scene, id), { node: id })),
      ...messages.map((id) => details('message', id)),
      ...messages.map((id) => passage('applied', appliedFaultsIn(store, id), { message: id })),
      passage('payments', payments.text),
      ...stageLegend(frame).map((entry) =>
        passage('legend', entry.text, { mark: entry.draw && marksOf(entry.draw)[0] }),
      ),
      ...(scene.trace.header.family === 'votes'
        ? [passage('caption', votes.noteText(run, PANEL.width))]
        : []),
      passage('inbox', text, { node }),
      ...(hasExecutionGraph(run) ? messages : []).map((id) =>
        passage('diagram', textIn(markupOf(graph.messageItem(scene, id))), { message: id }),
      ),
    ];
    const stage = marksOf((pen) => drawFrame(pen, frame));
    const pictures = { stage, ...diagramsIn(store, run), ...(tree && { tree }) };
    const toggles = nodes.flatMap((id) => togglesIn(store, id));
    const hasFigure = tick === state.ticks && run.trace.header.has_messages;
    const positions = frame.layout.nodes;
    return {
      tick,
      selection,
      branch,
      layout,
      follow,
      form,
      around,
      followed,
      story,
      passages,
      pictures,
      paymentTable: payments.cells,
      arrivals: payments.arrivals,
      figure: hasFigure ? marksOf(spacetimeFigure(scene).draw) : [],
      toggles,
      summary: side,
      nodes: positions,
      width: frame.layout.size.width,
      visibleLegend: followed === null ? undefined : visibleLegendOf(frame),
      hints: Object.fromEntries(
        targetsOf(frame).flatMap(({ name, hint }) => (hint ? [[name, hint]] : [])),
      ),
      spokenTable: spokenTableOf(frame),
      travelling: [...frame.inFlight],
    };
  };
}
