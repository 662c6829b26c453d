// The worlds of a lesson's step: runs side by side at the same moment, each with its verdict. Three
// generals are a triangle with their inboxes under it; any other run is a small stage, with
// the votes of the followed general under it.

import { html, nothing } from 'lit';
import { titleOfProperty } from '../../i18n/core.js';
import { has, t } from '../../i18n/index.js';
import * as icons from '../../ui/icons.js';
import { nodeNamesOf } from '../../ui/names.js';
import { coloredText } from '../../ui/values.js';
import { defineView, paintCanvas } from '../../ui/view.js';
import { decisionText, valueChip } from '../../families/generals/inbox.js';
import { describeNode, drawFrame, frameOf, layOut } from '../stage/frame.js';
import { hasRoundTable, sceneOf } from '../stage/scene.js';
import { definitionText, reasonText, verdicts } from '../verdicts.js';
import { hasSameInbox, isTriangle, violationIn } from './facts.js';
import {
  drawTriangle,
  firstMessage,
  orderOf,
  roleName,
} from '../../families/generals/worlds/triangle.js';
import { votesPart } from '../../families/generals/worlds/votes.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Layout } from '../stage/scene.js' */

/** @typedef {ReturnType<typeof worldsOf>[number]} ShownWorld */

const LIEUTENANTS = [1, 2];
/** So many nodes are described to screen readers. */
const DESCRIBED_MAX = 12;

/** Until a question is answered, the playhead may still be that of the step before.
 * @param {State} state */
function worldsOf({ lesson, t: now }) {
  const tick = lesson?.phase === 'asking' ? 0 : now;
  return (lesson?.runs ?? []).map((run, i) => {
    const { label, groupSize } = lesson?.show.worlds[i] ?? { label: '', groupSize: 1 };
    return { run, tick, label, groupSize, triangle: isTriangle(run.trace.header, groupSize) };
  });
}

/** @param {ShownWorld[]} worlds */
const haveInboxes = (worlds) => worlds.every((one) => one.triangle);

/** One verdict: a violation, or validity if a loyal commander gives an order, or else the first.
 * @param {ShownWorld} world */
function mainVerdict({ run, tick, triangle }) {
  const { header } = run.trace;
  const isOrdered = (triangle || header.order !== null) && !header.faulty.includes(0);
  const name = violationIn(run, tick) ?? (isOrdered ? 'validity' : header.properties[0]?.name);
  const property = header.properties.find((one) => one.name === name);
  const { verdict, violation } = run.index.verdict(tick, name);
  if (!property || (verdict !== 'held' && !violation)) return nothing;
  const own = `worlds-generals.${name}`;
  const why =
    (triangle || header.commander !== null) && has(own)
      ? t(own, { verdict })
      : coloredText(violation ? reasonText(header, violation) : definitionText(property));
  return html`<p class="world-${verdict}">${icons.verdict[verdict]}
    <span><b>${t('worlds-verdict', { name, property: titleOfProperty(name), verdict })}</b>
    <span class="world-long">${why}</span></span></p>`;
}

/** @param {ShownWorld} world @param {number} node a lieutenant, or a group that acts as one */
function inboxOf(world, node) {
  const { run, tick, groupSize } = world;
  if (run.index.faults.byzantine(tick, node * groupSize)) {
    return html`<div class="world-no-inbox"><span class="world-long">${t('worlds-no-rule')}</span></div>`;
  }
  const row = (/** @type {number} */ from) => html`<li>
    <span class="world-long">${roleName(from)}</span>
    <span class="world-short" aria-hidden="true">${from === 0 ? icons.crown : from}</span>
    ${valueChip(firstMessage(world, from, node)?.value ?? null, { isWord: true })}</li>`;
  const decision = orderOf(run, run.index.decision(tick, node * groupSize));
  return html`<div class="world-inbox" role="group" aria-label=${t('inbox-of', { node: roleName(node) })}>
    <b class="world-long" aria-hidden="true">${t('lesson-view.inbox')}</b>
    <ul>${row(0)}${row(3 - node)}</ul>
    <p><span class="world-long">${decision ? decisionText(decision) : '?'}</span>
      <span class="world-short" aria-hidden="true">${valueChip(decision)}</span></p>
  </div>`;
}

/** If the longest world follows its payment, each follows its own.
 * @param {State} state @param {ShownWorld} world */
function sceneIn(state, { run, tick }) {
  const followedItem = state.followedItem === null ? null : (run.trace.items.id[0] ?? null);
  const own = { t: tick, followedItem, selection: null, hover: null, why: null };
  return { ...sceneOf(run, { ...state, ...own }), lastTick: run.trace.header.ticks };
}

/** @param {State} state @param {ShownWorld} world @param {number} i @param {boolean} hasInboxes */
function card(state, world, i, hasInboxes) {
  const { run, tick, label, triangle } = world;
  const scene = sceneIn(state, world);
  const hasOneVerdict = triangle || scene.generals || hasRoundTable(run);
  const described =
    hasInboxes && world.groupSize === 1 ? 0 : Math.min(run.trace.header.n, DESCRIBED_MAX);
  const nodes = Array.from({ length: described }, (_, id) => describeNode(scene, id));
  return html`<li class="world" ?data-broken=${violationIn(run, tick) !== null}>
    <p class="world-title"><span class="kicker">${t('worlds-number', { world: i + 1 })}</span>
      <b>${label}</b></p>
    <div class="world-verdict">${
      hasOneVerdict ? mainVerdict(world) : verdicts({ ...state, t: tick }, run)
    }</div>
    <canvas role="img" aria-label=${nodes.join('; ') || label}></canvas>
    ${
      hasInboxes
        ? html`<div class="world-inboxes">${LIEUTENANTS.map((id) => inboxOf(world, id))}</div>`
        : votesPart(scene)
    }</li>`;
}

/** A loyal commander in one of two worlds must be obeyed, and so in both.
 * @param {ShownWorld[]} worlds @param {number} i the first of the two */
function dutyText(worlds, i) {
  const loyal = [i, i + 1].filter((k) => !worlds[k].run.trace.header.faulty.includes(0));
  if (loyal.length !== 1) return nothing;
  const [one] = loyal;
  const { run, tick, groupSize: count } = worlds[one];
  const order = orderOf(run, run.index.valueHeld(tick, 0));
  const other = one === i ? i + 1 : i;
  const names = { count, one: one + 1, other: other + 1, order: order ?? '' };
  return html`<br>${t('worlds-same.must', names)}`;
}

/** Joins the equal inboxes of neighbouring worlds. Without inboxes, it speaks of the followed node.
 * @param {ShownWorld[]} worlds @param {number | null} follow */
function sameInboxes(worlds, follow) {
  const hasInboxes = haveInboxes(worlds);
  const nodes = hasInboxes ? LIEUTENANTS : follow === null ? [] : [follow];
  const kinds = worlds.map(({ run: { trace } }) => `${trace.header.n} ${trace.header.settings.m}`);
  if (nodes.length === 0 || new Set(kinds).size > 1) return nothing;
  const links = worlds.slice(1).flatMap(({ run, tick, groupSize }, i) => {
    const count = hasInboxes ? groupSize : 1;
    const isSame = (/** @type {number} */ node) =>
      [...Array(count).keys()].every((k) =>
        hasSameInbox(worlds[i].run, run, node * count + k, tick),
      );
    return nodes.filter(isSame).map((node) => {
      const { header } = run.trace;
      const name = hasInboxes ? roleName(node) : nodeNamesOf(header).name(node);
      const isSameRule = header.settings.rule === worlds[i].run.trace.header.settings.rule;
      const names = { node: name, count, one: i + 1, other: i + 2 };
      return html`<li data-column=${hasInboxes ? 2 * i + node : nothing}>
        <b>${t('worlds-same')}</b>
        <span>${t(isSameRule ? 'worlds-same.why' : 'worlds-same.rule', names)}
          ${hasInboxes && isSameRule ? dutyText(worlds, i) : nothing}</span></li>`;
    });
  });
  return html`<ul class="same-inboxes">${links}</ul>`;
}

export const mount = defineView(({ el, store }) => {
  /** The layout of each small stage, for its last size.
   * @type {WeakMap<ShownWorld['run'], Layout>} */
  const layouts = new WeakMap();

  /** @param {ShownWorld} world @param {Size} size @returns {Picture['draw']} */
  function drawing(world, size) {
    const scene = sceneIn(store.state(), world);
    if (world.triangle) return (pen) => drawTriangle(pen, world, size, scene.remarks);
    const known = layouts.get(world.run);
    const fits = known?.size.width === size.width && known.size.height === size.height;
    const layout = fits ? known : layOut(scene, size);
    layouts.set(world.run, layout);
    return (pen) => drawFrame(pen, frameOf(scene, layout));
  }

  return {
    responsive: true,
    render(state) {
      const worlds = worldsOf(state);
      const isWide = worlds.some(
        ({ run, triangle }) => !triangle && run.trace.header.commander !== null,
      );
      const cards = worlds.map((world, i) => card(state, world, i, haveInboxes(worlds)));
      return html`<div class="worlds" data-count=${worlds.length} ?data-wide=${isWide}><ol>${cards}</ol>
        ${sameInboxes(worlds, state.lesson?.show.follow ?? null)}</div>`;
    },
    updated(state) {
      const worlds = worldsOf(state);
      el.querySelectorAll('canvas').forEach((canvas, i) => {
        const size = { width: canvas.clientWidth || 1, height: canvas.clientHeight || 1 };
        paintCanvas(canvas, { size, draw: drawing(worlds[i], size) });
      });
    },
  };
});
