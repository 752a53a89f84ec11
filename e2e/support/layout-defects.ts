/**
 * Finds clipped or covered content from element geometry. The check runs inside the page or its
 * parent frame, so it must be one self-contained function.
 */

interface Rules {
  /** Whether the page must fit the window without scrolling. */
  readonly fits: boolean;
  /** A selector for an open menu, which is checked alone because it covers the page. */
  readonly menu?: string;
}

/**
 * Returns a description of each layout defect.
 * @param view the page's window
 */
export function collectLayoutDefects(
  { fits, menu }: Rules,
  view: Window & typeof globalThis = window,
): readonly string[] {
  const { document, innerWidth, innerHeight, HTMLElement, SVGElement } = view;
  /** Allows for half a pixel of rounding and a border that overlaps an edge. */
  const slack = 1.5;
  interface Box {
    readonly left: number;
    readonly top: number;
    readonly right: number;
    readonly bottom: number;
  }
  const CONTROLS =
    'button, select, input, textarea, a[href], summary, [role="tab"], [role="slider"], .member-button, .client-button';
  const nameOf = (element: Element): string => {
    const own = element.getAttribute('aria-label') ?? element.textContent.trim().slice(0, 40);
    return `${element.tagName.toLowerCase()}.${element.getAttribute('class') ?? ''} “${own}”`;
  };
  const isSeen = (element: Element): boolean =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  const parentsOf = (element: Element): readonly Element[] => {
    const found: Element[] = [];
    for (let at = element.parentElement; at !== null && at !== document.body; at = at.parentElement)
      found.push(at);
    return found;
  };
  const clips = (element: Element): boolean => {
    const { overflowX, overflowY, clipPath } = getComputedStyle(element);
    return overflowX !== 'visible' || overflowY !== 'visible' || clipPath !== 'none';
  };
  /** Returns the ancestors that clip an element. Static ones do not clip an absolute descendant. */
  const clippersOf = (element: Element): readonly Element[] => {
    let escapes = getComputedStyle(element).position === 'absolute';
    return parentsOf(element).filter((parent) => {
      const { position } = getComputedStyle(parent);
      if (escapes && position === 'static') return false;
      escapes = position === 'absolute';
      return clips(parent);
    });
  };
  const scrolls = (element: Element): boolean =>
    // Nothing shows that the toolbar can scroll.
    !element.matches('.cluster-header > .cluster-bar') &&
    /auto|scroll/.test(getComputedStyle(element).overflow);
  const isOutside = (a: Box, b: Box): boolean =>
    a.right <= b.left + slack ||
    a.left >= b.right - slack ||
    a.bottom <= b.top + slack ||
    a.top >= b.bottom - slack;
  const isInside = (a: Box, b: Box): boolean =>
    a.left >= b.left - slack &&
    a.right <= b.right + slack &&
    a.top >= b.top - slack &&
    a.bottom <= b.bottom + slack;
  const middleOf = ({ left, top, right, bottom }: Box): readonly [number, number] => [
    (left + right) / 2,
    (top + bottom) / 2,
  ];
  const within = (box: Box, around: readonly Box[]): Box =>
    around.reduce<Box>(
      (rest, clip) => ({
        left: Math.max(rest.left, clip.left),
        right: Math.min(rest.right, clip.right),
        top: Math.max(rest.top, clip.top),
        bottom: Math.min(rest.bottom, clip.bottom),
      }),
      box,
    );
  /** Returns the area in which `parent` shows `element`. Content scrolls under a status bar. */
  const viewOf = (parent: Element, element: Element): Box => {
    const { left, top, right, bottom } = parent.getBoundingClientRect();
    const bar = parent.querySelector(':scope > .work-top > .status-bar');
    const isBelow = bar !== null && element.closest('.column') !== null;
    return { left, right, bottom, top: isBelow ? bar.getBoundingClientRect().bottom : top };
  };
  const window_ = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
  /** Whether the element was moved entirely out of view for lack of space. */
  const isPutAway = (element: Element): boolean => {
    const own = element.getBoundingClientRect();
    return clippersOf(element).some(
      (parent) => !scrolls(parent) && isOutside(own, parent.getBoundingClientRect()),
    );
  };

  /** Firefox alone would include the outline of a client's text, which is invisible. */
  const boxOfControl = (control: Element): Box => {
    const texts = [...control.querySelectorAll<SVGTextElement>('.client text')];
    for (const { style } of texts) style.stroke = 'none';
    const box = control.getBoundingClientRect();
    for (const { style } of texts) style.stroke = '';
    return box;
  };

  /** Returns why a control cannot be clicked even after scrolling to it, if there is a reason. */
  const faultOf = (control: Element): string | undefined => {
    const parents = clippersOf(control);
    const places = parents.map((parent) => [parent, parent.scrollLeft, parent.scrollTop] as const);
    for (const parent of parents.filter(scrolls)) {
      const [own, around] = [control.getBoundingClientRect(), parent.getBoundingClientRect()];
      if (isInside(own, viewOf(parent, control))) continue;
      const [x, y] = middleOf(own);
      const [toX, toY] = middleOf(viewOf(parent, control));
      // Presentation mode zooms its panels, which scroll in unzoomed pixels.
      const zoom =
        around.width / (parent instanceof HTMLElement ? parent.offsetWidth : around.width);
      parent.scrollBy({ left: (x - toX) / zoom, top: (y - toY) / zoom, behavior: 'instant' });
    }
    const own = boxOfControl(control);
    const cutBy = parents.find((parent) => !isInside(own, parent.getBoundingClientRect()));
    // A member is clicked on its disc. Its Kill button may be between the disc and the label.
    const [x, y] = middleOf((control.querySelector('.disc') ?? control).getBoundingClientRect());
    const hit = document.elementFromPoint(x, y);
    const label = control.closest('label');
    const isDrawn = control instanceof SVGElement;
    const isHit =
      hit !== null &&
      (control.contains(hit) ||
        label?.contains(hit) === true ||
        (isDrawn && hit instanceof SVGElement));
    for (const [parent, left, top] of places) parent.scrollTo({ left, top, behavior: 'instant' });
    if (cutBy !== undefined)
      return `${nameOf(control)} is cut off by ${nameOf(cutBy).slice(0, 60)}`;
    if (!isInside(own, window_)) return `${nameOf(control)} lies outside the window`;
    return isHit
      ? undefined
      : `${nameOf(control)} is covered by ${hit === null ? 'nothing' : nameOf(hit).slice(0, 60)}`;
  };

  /** Returns the visible box of each line of text, without leading and clipped to its ancestors. */
  const textsIn = (
    root: Element,
  ): readonly {
    readonly text: string;
    readonly node: Element;
    readonly box: Box;
    readonly isCut: boolean;
  }[] => {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const found: { text: string; node: Element; box: Box; isCut: boolean }[] = [];
    for (let at = walker.nextNode(); at !== null; at = walker.nextNode()) {
      const node = at.parentElement;
      const text = at.textContent?.trim() ?? '';
      // Skip moving messages, which overlap other content by design, and options, which the browser
      // draws.
      if (
        node === null ||
        text === '' ||
        node.closest('title, option, .visually-hidden, .msg, .message-hit') !== null ||
        !isSeen(node)
      )
        continue;
      const outer = [...(clips(node) ? [node] : []), ...clippersOf(node)];
      const around = outer.map((parent) => viewOf(parent, node));
      // Text scrolled out of view is still reachable, but text clipped inside the scroller is not.
      const scroller = outer.findIndex(scrolls);
      const fixed = scroller === -1 ? around : around.slice(0, scroller);
      const range = document.createRange();
      range.selectNodeContents(at);
      const first = found.length;
      let isPartGone = false;
      for (const line of range.getClientRects()) {
        const air = line.height * 0.22;
        const box = {
          left: line.left + 1,
          right: line.right - 1,
          top: line.top + air,
          bottom: line.bottom - air,
        };
        const [seen, kept] = [within(box, around), within(box, fixed)];
        if (box.right - box.left > 1 && kept.bottom - kept.top <= 1) isPartGone = true;
        if (seen.right - seen.left <= 1 || seen.bottom - seen.top <= 1) continue;
        const isCut =
          kept.right - kept.left < box.right - box.left - 2 ||
          kept.bottom - kept.top < (box.bottom - box.top) * 0.8;
        found.push({ text, node, box: seen, isCut });
      }
      // Text must be either fully shown or fully hidden.
      const shown = found[first];
      if (shown !== undefined && isPartGone) shown.isCut = true;
    }
    return found;
  };

  /**
   * Lists members that are not fully visible. Scrolling to them is acceptable only outside
   * presentation and embed modes.
   */
  const hiddenMembers = (): readonly string[] =>
    [...document.querySelectorAll('.member-button .disc')].flatMap((disc) => {
      const box = disc.getBoundingClientRect();
      const [x, y] = middleOf(box);
      const name = disc.closest('.member-button')?.getAttribute('aria-label') ?? '';
      const isScrolledAway = parentsOf(disc).some(
        (parent) => scrolls(parent) && !isInside(box, viewOf(parent, disc)),
      );
      if (isScrolledAway)
        return document.documentElement.dataset['mode'] === 'page'
          ? []
          : [`${name} is out of sight`];
      const edges = [
        document.elementFromPoint(x, box.top),
        document.elementFromPoint(x, box.bottom),
      ];
      const cover = [
        ...edges,
        document.elementFromPoint(box.left, y),
        document.elementFromPoint(box.right, y),
      ].find(
        (hit) =>
          (hit?.closest('.cluster-view-drawing, .member-card, .context-menu') ?? null) === null,
      );
      return cover === undefined
        ? []
        : [`${name} is covered by ${cover === null ? 'nothing' : nameOf(cover).slice(0, 60)}`];
    });

  /** Lists words that wrap in Table, or in a command line on which they would fit. */
  const brokenWords = (root: Element): readonly string[] =>
    [...root.querySelectorAll('code, .tline:not(.tline-output, .tline-error), .ring-table')]
      .filter(isSeen)
      .flatMap((line) => {
        const walker = document.createTreeWalker(line, NodeFilter.SHOW_TEXT);
        const room =
          [line, ...parentsOf(line)]
            .find((each) => getComputedStyle(each).display !== 'inline')
            ?.getBoundingClientRect().width ?? 0;
        // Prose may wrap after a hyphen, but a member's name may not.
        const words = line.matches('.ring-table') ? /\w+(?:-\d+)?/g : /[!-~]+/g;
        const broken: string[] = [];
        for (let at = walker.nextNode(); at !== null; at = walker.nextNode())
          for (const { 0: word, index } of (at.textContent ?? '').matchAll(words)) {
            const range = document.createRange();
            range.setStart(at, index);
            range.setEnd(at, index + word.length);
            const parts = [...range.getClientRects()].filter(({ width }) => width > 0);
            if (
              new Set(parts.map(({ top }) => Math.round(top))).size > 1 &&
              parts.reduce((sum, { width }) => sum + width, 0) < room - 24
            )
              broken.push(`“${word}” is broken`);
          }
        return broken;
      });

  /** Lists selects that clip their selected option without an ellipsis. */
  const cutChoices = (root: Element): readonly string[] => {
    const ARROW = 14;
    const pen = document.createElement('canvas').getContext('2d');
    return [...root.querySelectorAll('select')].filter(isSeen).flatMap((select) => {
      const { fontSize, fontFamily, paddingLeft, paddingRight, textOverflow } =
        getComputedStyle(select);
      if (textOverflow === 'ellipsis') return [];
      const text = select.selectedOptions[0]?.text ?? '';
      if (pen !== null) pen.font = `${fontSize} ${fontFamily}`;
      const room =
        select.clientWidth -
        Number.parseFloat(paddingLeft) -
        Number.parseFloat(paddingRight) -
        ARROW;
      return (pen?.measureText(text).width ?? 0) > room + slack
        ? [`the choice “${text}” is cut off`]
        : [];
    });
  };

  const dialog = document.querySelector(menu ?? 'dialog[open]');
  const root = dialog ?? document.body;
  const faults: string[] = [];
  const page = document.documentElement;
  if (page.scrollWidth > innerWidth)
    faults.push(`the page is ${page.scrollWidth - innerWidth} px too wide`);
  if (menu !== undefined && !isInside(root.getBoundingClientRect(), window_))
    faults.push(`${nameOf(root)} lies outside the window`);
  if (fits && page.scrollHeight > innerHeight)
    faults.push(`the page is ${page.scrollHeight - innerHeight} px too high`);
  for (const control of root.querySelectorAll(CONTROLS)) {
    if (
      !isSeen(control) ||
      control.getBoundingClientRect().width === 0 ||
      control.closest('.visually-hidden') !== null
    )
      continue;
    if (isPutAway(control)) {
      if (control.closest('.card, .one-row') === null)
        faults.push(`${nameOf(control)} is put away`);
      continue;
    }
    const fault = faultOf(control);
    if (fault !== undefined) faults.push(fault);
  }
  faults.push(
    ...(dialog === null ? hiddenMembers() : []),
    ...brokenWords(root),
    ...cutChoices(root),
  );
  const texts = textsIn(root);
  texts.forEach((a, at) => {
    if (a.isCut) faults.push(`“${a.text.slice(0, 40)}” is cut off`);
    for (const b of texts.slice(at + 1))
      if (a.node !== b.node && !isOutside(a.box, b.box))
        faults.push(`“${a.text.slice(0, 40)}” and “${b.text.slice(0, 40)}” overlap`);
  });
  return [...new Set(faults)];
}
