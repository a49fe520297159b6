// A web server that keeps named counters in memory. It contains no replication code.
package main

import (
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"runtime"
	"sync"
	"syscall"
	"time"
)

var (
	lock     sync.Mutex
	counters = map[string]int{}
)

func main() {
	http.Handle("/next/{name}", add(1))
	http.Handle("/value/{name}", add(0))

	listener, err := listen()
	if err != nil {
		log.Fatal(err)
	}
	log.Println("serving")
	log.Fatal(http.Serve(listener, nil))
}

func add(amount int) http.HandlerFunc {
	return func(reply http.ResponseWriter, request *http.Request) {
		if wait, err := time.ParseDuration(request.FormValue("wait")); err == nil {
			time.Sleep(wait)
		}
		name := request.PathValue("name")
		lock.Lock()
		counters[name] += amount
		value := counters[name]
		lock.Unlock()
		fmt.Fprintln(reply, value)
	}
}

func listen() (net.Listener, error) {
	if runtime.GOOS != "wasip1" {
		return net.Listen("tcp", "127.0.0.1:"+os.Getenv("PORT"))
	}
	// A guest's listener is open already, as descriptor 3. Go's poller needs it not to block.
	if err := syscall.SetNonblock(3, true); err != nil {
		return nil, err
	}
	return net.FileListener(os.NewFile(3, "listener"))
}
