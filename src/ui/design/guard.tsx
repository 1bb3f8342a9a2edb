// An error boundary. It catches errors while its children render, such as code that could not be fetched. React would otherwise
// empty the whole page.

import type { ErrorInfo, ReactNode } from 'react'
import { Component } from 'react'

interface GuardProps {
  readonly fallback: (retry: () => void) => ReactNode
  readonly children: ReactNode
}

export class Guard extends Component<GuardProps, { readonly failed: boolean }> {
  override state = { failed: false }
  static getDerivedStateFromError(): { readonly failed: boolean } {
    return { failed: true }
  }
  override componentDidCatch(error: Error, info: ErrorInfo): void {
    console.error(error, info.componentStack)
  }
  override render(): ReactNode {
    if (this.state.failed) return this.props.fallback(() => this.setState({ failed: false }))
    return this.props.children
  }
}
