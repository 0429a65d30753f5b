import type { SlideInfo } from '@slidev/types'
import type { RouteLocationNormalized as Route, RouteLocationRaw } from 'vue-router'
import type { PositionUpdate, SlidePosition, StepUpdate } from '../../shared/talk-position.ts'
import type { PositionChannel } from './position-channel.ts'
import { useNav } from '@slidev/client'
import { watch } from 'vue'
import { isSamePosition, mapPositionAfterEdit } from '../../shared/talk-position.ts'
import { isPresenterRoute, isPresenterSlideUrl, toPosition, toRoute } from './position-routes.ts'
import { patchSharedState } from './shared-state.ts'
import { canFollow, canLead } from './sync-settings.ts'
import { markTabJoined, readTabSession, savePosition } from './tab-session.ts'
import { persistTimer, resetTimer, restoreTimer, startTimer } from './timer.ts'

const USER_INPUT_EVENTS = ['keydown', 'pointerdown', 'click', 'popstate']

/** A navigation by the user in this window. */
export interface UserStep {
  hasChangedSlide: boolean
  /** Whether presenter mode has been opened, so that the other windows follow. */
  isPresented: boolean
}

/** One window's part in the talk. It has a handler for each event that can move it. */
class SyncedWindow {
  private readonly nav = useNav()
  private readonly channel: PositionChannel
  private readonly onUserStep: (step: UserStep) => void
  private readonly id = Math.random().toString(36).slice(2)
  private stepCount = 0
  /** The talk's last known position. */
  private talk?: PositionUpdate
  /** Whether there has been user input since this window last followed. */
  private isUserDriven = false
  /** ID of the last published step, until it is echoed back. */
  private pendingStepId?: string
  private followTimer?: ReturnType<typeof setTimeout>

  constructor(channel: PositionChannel, onUserStep: (step: UserStep) => void) {
    this.channel = channel
    this.onUserStep = onUserStep
  }

  get slideNames(): string[] {
    return this.nav.slides.value.map(({ no, meta }) => String((meta.slide as SlideInfo).frontmatter.routeAlias ?? no))
  }

  handleUserInput(): void {
    this.isUserDriven = true
  }

  /** Joins on the first navigation, which has no previous slide, and again when the previous slide no longer exists. */
  guardNavigation(to: Route, from: Route): true | Promise<true | RouteLocationRaw> {
    const requested = toPosition(to, this.slideNames)
    const hasJoined = this.hasSlide(toPosition(from, this.slideNames))

    return requested && !hasJoined ? this.join(requested, to) : true
  }

  handleNavigation(to: Route, from: Route, hasFailed: boolean): void {
    const position = toPosition(to, this.slideNames)
    if (position && !hasFailed) savePosition(position)

    if (!this.isUserDriven) return this.scheduleFollow()
    if (hasFailed || !position) return

    const isUnchanged = this.talk && isSamePosition(this.talk, position) && to.name === from.name
    if (!isUnchanged) this.lead(position, to, toPosition(from, this.slideNames))
  }

  handleUpdate(update: PositionUpdate): void {
    // Updates that arrive before the echo of this window's step are stale.
    if (this.pendingStepId !== undefined) {
      if (update.step === this.pendingStepId) this.pendingStepId = undefined
      return
    }

    this.talk = update
    this.scheduleFollow()
  }

  /** Stays on the slide, or near a removed one. Slidev would show the cover or the last slide. */
  handleDeckEdit(names: string[], previousNames: string[]): void {
    // Slidev remounts the slides and may clamp the step. That isn't a person's step, even if they were just typing.
    if (names.join('\n') !== previousNames.join('\n')) this.isUserDriven = false
    this.scheduleFollow()

    const route = this.nav.router.currentRoute.value
    const previous = toPosition(route, previousNames)
    const next = previous && mapPositionAfterEdit(previous, previousNames, names)
    if (!next || toPosition(route, names)?.slide === next.slide) return

    if (this.talk) this.talk = { ...this.talk, ...next }
    this.moveTo(next, route)
  }

  /** Returns true if the route may be shown, or else the route to redirect to. */
  private async join(requested: SlidePosition, to: Route): Promise<true | RouteLocationRaw> {
    const { position: own, isReloaded, isOpened, isAhead } = readTabSession(requested, this.slideNames)
    const isPresenter = isPresenterRoute(to)
    const isFirstJoin = this.talk === undefined

    this.talk = await this.channel.join({ ...own, isPresenter, isReloaded, isAhead })
    this.isUserDriven = false
    markTabJoined()

    if (this.talk.isNew) resetTimer()
    else if (isPresenter && isReloaded) restoreTimer()

    if (isFirstJoin && isOpened && isPresenterSlideUrl(to) && this.hasSlide(requested)) {
      this.lead(requested, to, this.talk)
      return true
    }

    // The server may be one save ahead. This window follows once it has that slide.
    const followsNow = canFollow(to) && this.hasSlide(this.talk)
    const position = followsNow || !this.hasSlide(own) ? this.talk : own

    return isSamePosition(position, requested) || toRoute(position, to)
  }

  /** Makes the user's navigation the talk's position. */
  private lead(position: SlidePosition, to: Route, previous: SlidePosition | undefined): void {
    clearTimeout(this.followTimer)

    const hasMoved = this.talk !== undefined && !isSamePosition(this.talk, position)
    const isPresented = this.talk?.isPresented || isPresenterRoute(to)
    const update = { ...position, isPresented, step: `${this.id}-${++this.stepCount}` }
    this.talk = update

    if (hasMoved && isPresenterRoute(to)) startTimer()
    this.onUserStep({ hasChangedSlide: previous?.slide !== position.slide, isPresented })
    if (canLead(to)) this.publish(update)
  }

  private publish(update: StepUpdate): void {
    this.pendingStepId = update.step
    this.channel.publish(update)

    patchSharedState({
      page: this.slideNames.indexOf(update.slide) + 1,
      clicks: update.steps,
      clicksTotal: this.nav.clicksTotal.value,
    })
  }

  /** Waits, so that only the newest of several positions is shown, and only after Slidev has clamped the clicks. */
  private scheduleFollow(): void {
    clearTimeout(this.followTimer)
    this.followTimer = setTimeout(() => this.follow())
  }

  private follow(): void {
    const { talk } = this
    const route = this.nav.router.currentRoute.value
    const position = toPosition(route, this.slideNames)
    // A newly added slide reaches this window slightly later.
    if (!talk || !position || !this.hasSlide(talk) || isSamePosition(talk, position)) return

    const isPresenter = isPresenterRoute(route)
    if (!canFollow(route) || !(talk.isPresented || isPresenter)) return

    if (isPresenter && talk.step !== undefined) startTimer()
    this.moveTo(talk, route)
  }

  /** Navigates without leading the other windows. */
  private moveTo(position: SlidePosition, route: Route): void {
    this.isUserDriven = false
    void this.nav.router.replace(toRoute(position, route))
  }

  private hasSlide(position: SlidePosition | undefined): boolean {
    return position !== undefined && this.slideNames.includes(position.slide)
  }
}

/**
 * Keeps this window at the talk's position. A window that opens, reloads or lags follows. Only user input leads, which
 * includes opening `/presenter/20`. Replaces Slidev's sync, where every window broadcasts its position as soon as it
 * opens. `onUserStep` is called when the user navigates in this window.
 */
export function syncPosition(channel: PositionChannel, onUserStep: (step: UserStep) => void): void {
  const { router } = useNav()
  const synced = new SyncedWindow(channel, onUserStep)

  for (const type of USER_INPUT_EVENTS) window.addEventListener(type, () => synced.handleUserInput(), true)
  router.beforeResolve((to, from) => synced.guardNavigation(to, from))
  router.afterEach((to, from, failure) => synced.handleNavigation(to, from, Boolean(failure)))
  channel.listen(update => synced.handleUpdate(update))
  watch(
    () => synced.slideNames,
    (names, previousNames) => synced.handleDeckEdit(names, previousNames),
  )

  persistTimer()
}
